using System.Globalization;
using System.Text.RegularExpressions;
using SimGraph.Rules.Coverage;
using Xunit;

namespace SimGraph.Tests.Hosting.Limits;

/// <summary>Keeps the list of <c>CheckLimits</c> complete, tested and true.</summary>
public sealed partial class CheckLimitTests
{
    // The folders of simulation/ whose code decides what is checked. The decoders of protocols in Rules do not.
    private static readonly string[] Folders =
    [
        "Library/Interception/Races/Detection", "Library/InterceptionPatcher/Accesses", "Library/Posix/Causes",
        "LinuxHost/Hosting/Driver/Systems/Sweeps", "LinuxHost/Hosting/Guest/Calls",
        "LinuxHost/Hosting/Guest/Runtime/Rewriting", "LinuxHost/Hosting/Guest/Runtime/Verdicts", "LinuxHost/Hosting/Guest/Stops",
        "LinuxHost/Suites/Driver/Applications", "LinuxHost/Suites/Driver/Campaigns", "LinuxHost/Suites/Guest/Applications",
        "LinuxHost/Suites/Guest/Calls", "LinuxHost/Suites/Guest/Faults", "LinuxHost/Suites/Guest/Hosts", "LinuxHost/Suites/Guest/Rows",
        "LinuxHost/Suites/Guest/Session", "Rules",
    ];

    private static IEnumerable<(string Name, CheckLimit Limit)> All =>
        typeof(CheckLimits).GetProperties().Select(static property => (property.Name, (CheckLimit)property.GetValue(null)!));

    [GeneratedRegex(@"(?:const \w+|static readonly TimeSpan|,) (\w+Max) = ")]
    private static partial Regex Bound { get; }

    [Fact]
    public void Each_reason_states_its_limit() => Assert.All(All, static one =>
    {
        int max = one.Limit.Max;
        string[] spellings = [max.ToString("N0", CultureInfo.InvariantCulture), $"{max >> 10} KiB", $"{max >> 20} MiB"];
        Assert.Contains(spellings, spelling => Regex.IsMatch(one.Limit.Reason, $@"(?<![\d,]){spelling}(?!,?\d)"));
    });

    [Fact]
    public void Each_limit_is_exceeded_by_a_test()
    {
        string[] files =
        [
            .. Directory.GetFiles(RepositoryFiles.Find("tests", "SimGraph.Tests", "Hosting", "Limits")),
            RepositoryFiles.Find("tests", "Integration", "Hosting", "HostedLimitTests.cs"),
        ];
        string tests = string.Concat(files.Select(File.ReadAllText));

        Assert.All(All, one => Assert.Matches($@"CheckLimits\.{one.Name}\b", tests));
    }

    [Fact]
    public void Each_other_bound_is_listed_with_the_reason_why_it_needs_no_gap()
    {
        string[] listed =
        [
            .. File.ReadLines(RepositoryFiles.Find("tests", "SimGraph.Tests", "Layers", "limits.txt"))
                .Where(static line => !line.StartsWith('#'))
                .SelectMany(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)),
        ];
        string[] declared =
        [
            .. from folder in Folders
               from file in Directory.GetFiles(RepositoryFiles.Find("simulation", folder), "*.cs", SearchOption.AllDirectories)
               where !file.StartsWith(RepositoryFiles.Find("simulation", "Rules", "Protocols"), StringComparison.Ordinal)
               from bound in Bound.Matches(File.ReadAllText(file))
               select $"{Path.GetFileNameWithoutExtension(file)}.{bound.Groups[1].Value}",
        ];

        Assert.Empty(declared.Except(listed));
        Assert.Empty(listed.Except(declared));
    }
}
