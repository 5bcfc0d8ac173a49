using System.Text;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs in which two threads can be inside an object that is not thread-safe.</summary>
internal static partial class Corrupting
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

    public static Task ViewOfDictionary(Cell cell)
    {
        Dictionary<int, int> map = [];
        IEnumerable<int> positive = map.Values.Where(static value => value > 0);
        return Both(() => map[1] = 1, () => cell.Value = positive.Sum());
    }

    public static Task ArgumentOfFramework(Cell cell)
    {
        List<int> items = [];
        return Both(() => items.Add(1), () => cell.Value = string.Join(',', items).Length);
    }

    public static async Task Headers(Cell _)
    {
        using var client = new HttpClient();
        await Twice(() => client.DefaultRequestHeaders.Add("X-User", "ada"));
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
