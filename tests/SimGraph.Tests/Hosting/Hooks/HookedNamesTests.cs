using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Hooks;
using Xunit;

namespace SimGraph.Tests.Hosting.Hooks;

/// <summary>Keeps the tables of hooks complete, also for the code that cannot use them because it runs inside a program.</summary>
public sealed partial class HookedNamesTests
{
    private static readonly string[] Folders =
    [
        "LinuxHost/Hosting/Guest", "LinuxHost/Suites/Guest", "LinuxHost/Hosting/Driver/Systems/Aspire/Inspection",
        "LinuxHost/Adapters/TestRunner", "LinuxHost/Adapters/SqlServerStandIn", "Rules/Exceptions", "Library/Core/Kernel/Exceptions",
    ];

    // The engine for containers reads JSON with similar calls.
    private static readonly string[] Skipped = ["obj", "Containers"];

    [Fact]
    public void Each_name_that_is_read_by_reflection_has_a_hook_or_a_reason_to_have_none()
    {
        string[] exempt =
        [
            .. File.ReadLines(RepositoryFiles.Find("tests", "SimGraph.Tests", "Hosting", "Hooks", "unhooked.txt"))
                .Where(static line => !line.StartsWith('#'))
                .SelectMany(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
        ];

        // The patcher refuses a runtime that lacks a name that it knows.
        IEnumerable<string> patcher = SourcesIn("LinuxHost/Hosting/Patching").Concat(SourcesIn("Library/InterceptionPatcher/Accesses"));
        HashSet<string> known = [.. patcher.SelectMany(LiteralsIn).SelectMany(PartsOf)];
        known.UnionWith(HookGaps.All.SelectMany(static hook => hook.Names.Concat(hook.Types)).SelectMany(PartsOf));
        string[] read =
        [
            .. from code in Folders.SelectMany(SourcesIn)
               from call in Reflection.Matches(code)
               from name in LiteralsIn(call.Value)
               select name.Split('.', '+')[^1],
        ];

        Assert.Contains("uniqueID", read);
        string[] undeclared = [.. read.Except(known).Except(exempt).Order(StringComparer.Ordinal)];
        Assert.True(undeclared is [], $"Declare these in Model/Hooks, or explain them in unhooked.txt: {string.Join(' ', undeclared)}");
        Assert.Empty(exempt.Except(read));
    }

    // These are compared with the names of threads and frames, which no call of reflection shows.
    [Theory]
    [InlineData(".NET Long Running Task")]
    [InlineData("HostFactoryResolver")]
    [InlineData("StartAsync>")]
    [InlineData("WaitForShutdownAsync")]
    public void The_guest_takes_the_names_of_threads_and_frames_from_the_hooks(string name) =>
        Assert.DoesNotContain(
            SourcesIn("LinuxHost/Hosting/Guest").Concat(SourcesIn("LinuxHost/Suites/Guest")).Concat(SourcesIn("Rules/Exceptions")),
            code => code.Contains(name, StringComparison.Ordinal));

    private static IEnumerable<string> SourcesIn(string folder) =>
        Directory.EnumerateFiles(RepositoryFiles.Find("simulation", folder), "*.cs", SearchOption.AllDirectories)
            .Where(static path => !path.Split(Path.DirectorySeparatorChar)[^4..].Intersect(Skipped).Any()).Select(File.ReadAllText);

    private static IEnumerable<string> LiteralsIn(string code) => Literal.Matches(code).Select(static match => match.Groups[1].Value);

    private static string[] PartsOf(string name) => name.Split('.', '/', '+');

    // A call that takes the name of a type or a member, up to its closing parenthesis; or an index of a Reflected.
    [GeneratedRegex("""
        (\b((Runtime)?Members\.(Read(Property)?|Is|Get|Method)|ProgramObjects\.Call|FieldOf|TypeOf|FindType|ServiceOf|(?<![.\w])Call)
        |\.(Get(Type|Method|Field|Property|Interface)|Is|All|Last|Set|Call(?!\("sqlite)|Variable))
        \((?>[^()=]|(?<open>\()|(?<-open>\)))*(?(open)(?!))\)
        |(?<=[\w)\]])\["[A-Z][a-z]\w*"\](?=\[|\.(Text|Value|Number|Items|Call))
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Reflection { get; }

    [GeneratedRegex("""["}]([\w.`+/<>$]+)(?=")""")]
    private static partial Regex Literal { get; }
}
