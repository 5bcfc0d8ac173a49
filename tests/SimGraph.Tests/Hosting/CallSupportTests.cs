using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Native;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class CallSupportTests
{
    private const string Update = "SIMGRAPH_UPDATE_DOCS";
    private const string Header = "| support | calls | note |\n|---|---|---|\n";

    [Fact]
    public void Each_named_call_has_a_row_that_agrees_with_its_handlers()
    {
        CallTable table = AllCalls.Table;
        string[] wrong = [.. Enumerable.Range(0, CallNames.Count).Where(IsWrong).Select(static number => CallNames.Of(number))];
        Assert.True(wrong.Length == 0, $"Correct the rows of {string.Join(' ', wrong)}");

        bool IsWrong(int number) => table.SupportOf(number).HasHandlers != table.HasHandler(number)
            || (table.SupportOf(number) == CallSupport.Newer && !CallNames.Of(number).StartsWith("number ", StringComparison.Ordinal));
    }

    [Fact]
    public void The_reference_is_generated_from_the_table()
    {
        string path = RepositoryFiles.Find("docs", "reference", "system-calls.md");
        IEnumerable<CallSupport> rows = CallSupport.Rows.Append(CallSupport.Newer).OrderBy(static row => row.Level);
        string expected = Page().Split(Header)[0] + Header + string.Concat(rows.Select(static row =>
            $"| {LevelOf(row)} | {(row == CallSupport.Newer ? "all newer calls" : $"`{row.Names}`")} | {row.Note} |\n"));
        if (Environment.GetEnvironmentVariable(Update) == "1")
        {
            File.WriteAllText(path, expected);
        }

        Assert.True(expected == Page(), $"docs/reference/system-calls.md is outdated. Run this test with {Update}=1.");

        string Page() => File.ReadAllText(path).ReplaceLineEndings("\n");
    }

    private static string LevelOf(CallSupport row) => row.Error switch
    {
        0 => row.Level.ToString(),
        ErrorNumber.NotImplemented => "`ENOSYS`",
        ErrorNumber.InvalidArgument => "`EINVAL`",
        ErrorNumber.NotSupported => "`EOPNOTSUPP`",
        ErrorNumber.NotPermitted => "`EPERM`",
        _ => $"errno {row.Error}",
    };
}
