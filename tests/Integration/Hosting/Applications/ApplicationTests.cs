using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>
/// Runs the tool on whole applications, and compares its reports with the expected findings. A row takes minutes, and some need image
/// archives or conda-forge, so they run only on request: <c>.ci/checks/applications NAME</c> selects a row, or a part of the nightly job.
/// </summary>
public sealed class ApplicationTests(ITestOutputHelper output)
{
    private static readonly Dictionary<string, (string Part, Func<ToolSession, Task> Check)> Checks = new(StringComparer.Ordinal)
    {
        ["store"] = ("applications", FaultFindings.StoreAsync),
        ["redis-keys"] = ("applications", FaultFindings.RedisAsync),
        ["wallet"] = ("applications", SystemFindings.WalletAsync),
        ["aspire"] = ("applications", SystemFindings.AspireAsync),
        ["depot"] = ("applications", SqlServerFindings.DepotAsync),
        ["sqlserver-models"] = ("applications", SqlServerFindings.ModelsAsync),
        ["mongo-documents"] = ("servers", FaultFindings.MongoAsync),
        ["jobs"] = ("servers", FaultFindings.JobsAsync),
        ["broker"] = ("images", FaultFindings.BrokerAsync),
        ["rabbitmq-sample"] = ("images", SystemFindings.RabbitMqAsync),
        ["mariadb-sample"] = ("images", SystemFindings.MariaDbAsync),
        ["mongo-sample"] = ("images", SystemFindings.MongoAsync),
        ["conda-servers"] = ("conda", CondaFindings.ServersAsync),
        ["reuse"] = ("shortcuts", UnchangedFindings.WithReusedResultsAsync),
        ["store-shortcuts"] = ("shortcuts", UnchangedFindings.WithShortcutsAsync),
    };

    public static IEnumerable<TheoryDataRow<string>> Rows => Checks.Select(
        static check => new TheoryDataRow<string>(check.Key) { Traits = { ["row"] = [check.Key], ["part"] = [check.Value.Part] } });

    [Theory(Explicit = true)]
    [MemberData(nameof(Rows))]
    public async Task The_tool_reports_the_expected_findings(string row)
    {
        using var tool = new ToolSession(output);
        try
        {
            await Checks[row].Check(tool);
        }
        catch
        {
            tool.KeepArtifacts(RepositoryFiles.Find("artifacts", row));
            throw;
        }
    }

    [Fact]
    public void The_nightly_job_selects_every_row()
    {
        string job = File.ReadAllText(RepositoryFiles.Find(".ci", "parts", "nightly.sh"));

        Assert.All(Checks.Values, check => Assert.Contains($".ci/checks/applications {check.Part}\n", job, StringComparison.Ordinal));
    }
}
