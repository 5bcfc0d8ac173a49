using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>No way in which a search saves time may change its findings.</summary>
internal static class UnchangedFindings
{
    private const string Sound = "0 errors, 0 warnings";

    /// <summary>Store has the same findings and conditions without any shortcut, with each one alone, and with all.</summary>
    public static async Task WithShortcutsAsync(ToolSession tool)
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.RequireServer("redis");
        tool.Enter("simulation/samples/Store");
        string[] expected = await FindWithAsync("None");
        foreach (string shortcuts in (string[])["IdleServers", "FewerHooks", "OneConfirmation", "All"])
        {
            Assert.Equal(expected, await FindWithAsync(shortcuts));
        }

        async Task<string[]> FindWithAsync(string shortcuts)
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"with the shortcuts {shortcuts}");
            tool.Variables["SIMGRAPH_SHORTCUTS"] = shortcuts;
            ToolReport report = await tool.SearchAsync(2, "--no-cache", "--jobs", "1");
            report.Shows(" 8 errors");
            return report.Find("^((error|warning|Routes): |  (Rule:|This is sound)).*");
        }
    }

    /// <summary>Breaks the sound service Ledger in several ways, each time with its earlier results in the cache.</summary>
    public static async Task WithReusedResultsAsync(ToolSession tool)
    {
        tool.EnterCopyOf("tests/Programs/HandlerTests");
        tool.Variables["LEDGER_ATOMIC"] = "1";
        string[] tests = ["Ledger.Tests", "--jobs", "1", "--fail-on", "warning"];
        (await tool.SearchAsync(0, tests)).Shows(Sound);
        (await tool.SearchAsync(0, [.. tests, "--no-restore", "-p:SourceRevisionId=another-commit", "-p:VersionSuffix=build2"]))
            .Shows(@"^Unchanged.* \(7 routes\)");

        await RemoveEachGuardAsync(tool, tests);

        tool.Variables["LEDGER_ATOMIC"] = null;
        await AssertSameWithoutCacheAsync(tool, tests);

        tool.Write("Ledger/Transfers.cs", $"// Every line moves.\n{tool.Read("Ledger/Transfers.cs")}");
        (await tool.SearchAsync(2, [.. tests, "--no-restore"])).Shows("^Unchanged.*routes");
        await AssertSameWithoutCacheAsync(tool, tests);

        string[] requests = ["Ledger", "--route", "/parameter"];
        tool.Write("Ledger/move.http", "POST http://localhost/parameter?mode=safe\n");
        (await tool.SearchAsync(0, [.. requests, "--no-restore"])).Shows(Sound);
        tool.Write("Ledger/move.http", "POST http://localhost/parameter?mode=fast\n");
        await AssertSameWithoutCacheAsync(tool, requests);
    }

    private static async Task RemoveEachGuardAsync(ToolSession tool, string[] tests)
    {
        (string File, Match Line)[] guards =
        [
            .. Directory.GetFiles(Path.Join(tool.Folder, "Ledger")).Order(StringComparer.Ordinal)
                .SelectMany(file => Regex.Matches(tool.Read(file), "^.* guard$", RegexOptions.Multiline).Select(line => (file, line))),
        ];
        Assert.Equal(6, guards.Length);
        foreach ((string file, Match line) in guards)
        {
            TestContext.Current.TestOutputHelper?.WriteLine($"{Path.GetFileName(file)} without '{line.Value.Trim()}'");
            string original = tool.Read(file);

            // An empty line moves no other line, which would be a change by itself.
            tool.Write(file, original.Remove(line.Index, line.Length));
            await AssertSameWithoutCacheAsync(tool, tests);
            tool.Write(file, original);
            (await tool.SearchAsync(0, [.. tests, "--no-restore"])).Shows(Sound);
        }
    }

    private static async Task AssertSameWithoutCacheAsync(ToolSession tool, string[] search)
    {
        ToolReport reused = await tool.SearchAsync(2, [.. search, "--no-restore"]);
        ToolReport fresh = await tool.SearchAsync(2, [.. search, "--no-build", "--no-cache"]);
        Assert.NotEmpty(fresh.Findings);
        Assert.Equal(fresh.Findings, reused.Findings);
    }
}
