using System.Globalization;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>What the tool must report about the systems of Compose files and of an Aspire AppHost.</summary>
internal static class SystemFindings
{
    private const int UnhandledException = 6;

    /// <summary>The answer to a COMMIT is lost.</summary>
    public static async Task WalletAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        string sample = RepositoryFiles.Find("simulation", "samples", "Wallet");
        string holders = BuiltPrograms.Of("simulation/samples/Wallet/Holders", "Wallet.Holders");

        // With assemblies in place of the projects, the runs build nothing.
        tool.Write("built.yaml", $$"""
            services:
              api: { build: "{{BuiltPrograms.Of("simulation/samples/Wallet/Api", "Wallet.Api")}}" }
              holders: { build: "{{holders}}" }
              audit: { build: "{{holders}}" }
            """);
        string[] host = ["host", $"{sample}/compose.yaml", "built.yaml", $"{sample}/lost-commit.yaml"];
        (await tool.RunAsync(2, [.. host, $"{sample}/bugs/commit-retry.yaml", "--seed", "1"])).Shows(@"payment \d+ was booked 2 times");
        (await tool.RunAsync(0, [.. host, "--seed", "1"])).Shows("9 payments, 0 cents left");
    }

    public static async Task AspireAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.RequireServer("redis");
        tool.EnterCopyOf("tests/Programs/Aspire");
        (await tool.RunAsync(0, "host", "Shop.AppHost", "--seed", "1")).Shows(@"order 3, total 15 \$USD, Development");
        (await tool.RunAsync(0, "test", "Shop.Tests", "--seeds", "1", "--jobs", "1", "--artifacts", tool.Artifacts)).Shows(
            "^9 tests, .*: 0 errors, 0 warnings, 1 always failing, 7 not simulated",
            @"Waits_for_a_project.*\n?.*uses the Aspire resource 'migration'.*simgraph host",
            @"Calls_a_project.*\n?.*uses the Aspire resource 'api'",
            "The total is wrong",
            "Possible cause: .*the AppHost runs without 'migration'",
            @"the_image.*LocalDB.*a_host.*localhost.*\n    .*it uses SQL Server or LocalDB");

        tool.Variables["Mistake"] = "throw";
        (await tool.RunAsync(1, "host", "Shop.AppHost")).Shows("InvalidOperationException: the licence is missing");
        tool.Variables["Mistake"] = "hang";
        (await tool.RunAsync(1, "host", "Shop.AppHost")).Shows("has not completed its application model");
        tool.Variables["Mistake"] = "unsupported";
        (await tool.RunAsync(1, "host", "Shop.AppHost/Shop.AppHost.csproj"))
            .Shows("'frontend' runs 'npm'", "'api' needs Key .*Parameters:key");
    }

    public static Task RabbitMqAsync(ToolSession tool) =>
        SampleAsync(tool, "RabbitMq", "rabbitmq", @"order-\d+ was billed [2-9] times", "shop → broker publish orders");

    public static Task MariaDbAsync(ToolSession tool) =>
        SampleAsync(tool, "MariaDb", "mariadb", @"10 tickets have \d seats", "FAULT .*db .*(INSERT IGNORE|UPDATE seats)");

    public static Task MongoAsync(ToolSession tool) =>
        SampleAsync(tool, "MongoDb", "mongo", @"user-\d+ was acknowledged, but is lost", "signups → db insert");

    // A campaign must find the bug and show the request to the server, and the repair must pass that run.
    private static async Task SampleAsync(ToolSession tool, string sample, string image, string violation, string request)
    {
        ToolSession.RequireImages(image);
        tool.Enter("");
        string[] campaign =
            ["host", $"simulation/samples/Servers/{sample}", "--jobs", "1", "--shrink-time", "0", "--artifacts", tool.Artifacts];
        tool.Variables["REPAIRED"] = "false";
        ToolReport report = await tool.RunAsync(UnhandledException, [.. campaign, "--seeds", "50"]);
        report.Shows(violation, request);

        // If a sweep has found the bug, only the same campaign repeats that fault.
        string[] seeds = report.Find(@"(?<=^  found by +seed )\d+$") is [var seed]
            ? ["--from", seed, "--seeds", "3"]
            : ["--seeds", $"{int.Parse(report.Find(@"(?<=^ *runs +)\d+")[0], CultureInfo.InvariantCulture) + 2}"];
        tool.Variables["REPAIRED"] = "true";
        await tool.RunAsync(0, [.. campaign, .. seeds]);
    }
}
