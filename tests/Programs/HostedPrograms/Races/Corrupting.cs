using System.Text;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs in which two threads can be inside an object that is not thread-safe.</summary>
internal static class Corrupting
{
    public static Task List(Cell _)
    {
        List<int> items = [];
        return Twice(() => items.Add(1));
    }

    public static Task Dictionary(Cell _)
    {
        Dictionary<int, int> map = [];
        return Apart(() => map[1] = 1, () => map.ContainsKey(2));
    }

    public static Task StringBuilder(Cell _)
    {
        var text = new StringBuilder();
        return Twice(() => text.Append('a'));
    }

    public static async Task Writer(Cell _)
    {
        await using var writer = new StringWriter();
        await Twice(() => writer.Write('a'));
    }

    public static Task Random(Cell _)
    {
        var random = new Random(1);
        return Twice(() => random.Next());
    }
}
