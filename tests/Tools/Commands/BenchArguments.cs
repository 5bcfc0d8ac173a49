using System.CommandLine;
using SimGraph.Soak.Commands;

namespace SimGraph.Soak.Tools.Commands;

/// <summary>Options of the benchmarks in which contenders take turns on a real disk.</summary>
internal static class BenchArguments
{
    private const int RoundsMax = 1000;

    public static Option<int> Rounds(string description, int standard) => new("--rounds")
    {
        Description = description,
        HelpName = "N",
        DefaultValueFactory = _ => standard,
        CustomParser = static result => Parsing.Number(result, "--rounds", 1, RoundsMax),
    };

    public static Option<TimeSpan> Slice(TimeSpan standard) => new("--slice")
    {
        Description = "How long a contender is measured in a round: 500ms, 2s.",
        HelpName = "TIME",
        DefaultValueFactory = _ => standard,
        CustomParser = static result => Parsing.Duration(result, "--slice"),
    };

    public static Option<string> Folder() => new("--folder")
    {
        Description = "A folder on the disk to measure. The files go into a subfolder, which is deleted at the end.",
        HelpName = "DIR",
        DefaultValueFactory = static _ => "artifacts",
    };
}
