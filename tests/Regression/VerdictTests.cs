using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression;

/// <summary>The verdicts on faulty and sound routes, with each database.</summary>
public sealed class VerdictTests(DatabaseServers servers, ITestOutputHelper output)
{
    private const string Passes = "passes";

    private static readonly (string Path, string OnSqlite, string OnServer)[] Routes =
    [
        ("/read-then-write", "lost-update", "lost-update"),
        ("/only-transaction", Passes, "lost-update"),
        ("/check-then-subtract", "exceeded-limit", "exceeded-limit"),
        ("/quota", "exceeded-limit", "exceeded-limit"),
        ("/two-writes", "partial-write", "partial-write"),
        ("/swallows", "lost-write", "lost-write"),
        ("/swallows-in-transaction", Passes, Passes),
        ("/atomic", Passes, Passes),
        ("/row-lock", Passes, Passes),
    ];

    // An overlap, a failed call, and a sound route that waits for locks. SIMGRAPH_REPETITIONS says how often each is tried.
    private static readonly string[] Repeated = ["/read-then-write", "/two-writes", "/row-lock"];

    public static IEnumerable<TheoryDataRow<Provider>> Providers => Enum.GetValues<Provider>()
        .Select(static provider => NightlyAttribute.MarkIf(!IsSqlite(provider), "regression", new TheoryDataRow<Provider>(provider)));

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task Each_route_gets_the_same_right_verdict_every_time_and_keeps_its_rows(Provider provider)
    {
        int repetitions = int.Parse(Environment.GetEnvironmentVariable("SIMGRAPH_REPETITIONS") ?? "2", CultureInfo.InvariantCulture);
        await using Shop shop = await Shop.StartAsync(servers.NewDatabase(provider));
        List<string> verdicts = [];
        foreach ((string path, _, _) in Routes)
        {
            (string verdict, string text) = await JudgeAsync(shop, path);
            output.WriteLine(text);
            verdicts.Add($"{path} {verdict}");
            Assert.DoesNotContain("Not checked", text, StringComparison.Ordinal);
            for (int round = 1; round < repetitions && Repeated.Contains(path); round++)
            {
                (string again, string otherText) = await JudgeAsync(shop, path);
                Assert.Equal((verdict, TrialsIn(text)), (again, TrialsIn(otherText)));
            }

            Assert.Equal((5, 0), await shop.ReadAsync());
        }

        Assert.Equal(Routes.Select(route => $"{route.Path} {(IsSqlite(provider) ? route.OnSqlite : route.OnServer)}"), verdicts);
    }

    private static bool IsSqlite(Provider provider) => provider is Provider.SqliteFile or Provider.SqliteInMemory;

    private static string TrialsIn(string report) => Assert.Single(Regex.Matches(report, @"\d+ trials of POST")).Value;

    private static async Task<(string Verdict, string Text)> JudgeAsync(Shop shop, string path)
    {
        try
        {
            return (Passes, await shop.TryAsync(path));
        }
        catch (FindingException finding)
        {
            return (string.Join(' ', finding.Rules), finding.Message);
        }
    }
}
