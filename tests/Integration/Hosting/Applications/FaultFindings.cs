using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>What <c>test --faults</c> must find in applications with real servers, and in their repairs.</summary>
internal static class FaultFindings
{
    public static async Task StoreAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.RequireServer("redis");
        tool.Enter("simulation/samples/Store");
        tool.Variables["REPAIRED"] = "false";
        ToolReport report = await tool.SearchAsync(2);
        report.Shows(
            "^error: POST /transfers leaves a partial write",
            "^error: POST /reviews inserts a duplicate row",
            "^error: PUT /products/.* gives wrong data",
            "^error: POST /coupons/.* two copies overlap",
            "^error: POST /orders/.* sends a duplicate call",
            "^error: POST /invoices does not work again",
            "^error: GET /accounts/.* throws an unrelated exception",
            "^error: Background work stops the host",
            "^warning: GET /products/");
        report.ShowsExactly(8, "^error: ");
        Assert.Equal(report.Headlines.Length, report.Recordings.Length);
        foreach (string recording in report.Recordings)
        {
            await tool.AssertReplaysAsync(2, recording);
        }

        tool.Variables["REPAIRED"] = "true";
        (await tool.SearchAsync(0)).Shows("^Faults at .* of 8 of ");
    }

    public static async Task BrokerAsync(ToolSession tool)
    {
        ToolSession.RequireImages("mariadb", "rabbitmq");
        tool.Enter("tests/Programs/BrokerTests");
        tool.Variables["REPAIRED"] = "true";
        ToolReport repaired = await tool.SearchAsync(0);
        repaired.Shows(": 0 errors, 0 warnings");

        tool.Variables["REPAIRED"] = "false";
        ToolReport faulty = await tool.SearchAsync(2);
        faulty.Shows(
            ": 3 errors, 1 warning",
            "^error: POST /transfers leaves a partial write",
            "^error: POST /deposits leaves a partial write if .* broker",
            "^error: POST /deposits.* if a message is delivered twice");

        // Without the outbox, the test ends while the consumer has its message.
        faulty.Shows("^warning: Deposits.ConsumeAsync still runs");
        foreach (ToolReport report in new[] { repaired, faulty })
        {
            report.Shows("^Faults at .* of 2 of 2 routes");
            report.Lacks("(?i)not (be )?(compared|restored)");
        }
    }

    /// <summary>Hosts with Hangfire, Quartz, a log sink, and MySQL on localhost.</summary>
    public static async Task JobsAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.Require("mariadbd", "/usr/sbin");
        tool.Enter("tests/Programs/JobTests");
        ToolReport report = await tool.SearchAsync(2, "Jobs.Tests", "--seeds", "1", "--time", "1h", "--route", "POST /*");
        report.HasFindingsOf(Path.Join(tool.Folder, "findings.txt"));
        report.Shows("^Routes: 6 checked, 0 partly checked");
    }

    /// <summary><c>REDIS_IMAGE=valkey/valkey</c> selects another server.</summary>
    public static Task RedisAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer(Environment.GetEnvironmentVariable("REDIS_IMAGE") ?? "redis");
        return NoSqlAsync(tool, "redis", "RedisTests");
    }

    public static Task MongoAsync(ToolSession tool)
    {
        InstalledPrograms.RequireTracing();
        tool.Variables["MONGOD"] = InstalledPrograms.Require("mongod");
        return NoSqlAsync(tool, "mongo", "MongoTests");
    }

    // The application also has caches, locks and other sound routes, which must have no finding.
    private static async Task NoSqlAsync(ToolSession tool, string server, string tests)
    {
        const string Password = "hunter2";
        tool.Enter("tests/Programs/NoSqlTests");
        ToolReport report = await tool.SearchAsync(2, "--seeds", "1", "--time", "1h", "--compose", $"{server}.yaml", "--filter", tests);
        report.HasFindingsOf(Path.Join(tool.Folder, $"{server}.txt"));
        report.Shows(@"^Faults at .* of (\d+) of \1 routes");
        report.Lacks("The rows .* could not be");
        report.Lacks(Password);
        Assert.All(
            Directory.GetFiles(tool.Artifacts, "*", SearchOption.AllDirectories),
            file => Assert.DoesNotContain(Password, tool.Read(file), StringComparison.Ordinal));
        await tool.AssertReplaysAsync(2, report.Recordings[0]);
    }
}
