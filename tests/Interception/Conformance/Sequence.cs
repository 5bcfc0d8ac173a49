// A generator draws a sequence of calls from a seed, and notes the result of each. The same sequence runs on a simulated machine and on
// real .NET, and must give the same results. SIMGRAPH_SEQUENCES sets the number of sequences, and SIMGRAPH_TEST_SEED selects other ones.

using System.Net.Sockets;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>One random sequence of calls, with the result or the type of the exception of each.</summary>
internal abstract class Sequence
{
    private const int ShownKindsMax = 12;

    private readonly List<(string Call, string Line)> _results = [];

    protected Random Random { get; private set; } = null!;

    /// <summary>An empty folder that belongs to this sequence.</summary>
    protected string Folder { get; private set; } = null!;

    /// <summary>Fails with the shortest example for each call at which a sequence first differs.</summary>
    /// <param name="count">The number of sequences in the check of a commit.</param>
    public static void Compare<T>(int count)
        where T : Sequence, new()
    {
        int night = NightlySettings.Read("SIMGRAPH_TEST_SEED", 0);
        count = NightlySettings.Read("SIMGRAPH_SEQUENCES", count);
        Difference[] found =
            [.. Enumerable.Range(0, count).Select(index => FindDifference<T>((night * 100_003) + index)).OfType<Difference>()];
        IEnumerable<string> kinds = found.GroupBy(static one => one.Call).OrderByDescending(static kind => kind.Count()).Take(ShownKindsMax)
            .Select(static kind => $"{kind.Count()} at {kind.Key}, such as {kind.MinBy(static one => one.Text.Length)!.Text}");
        Assert.True(found is [], string.Join('\n', [$"{found.Length} of {count} differ with SIMGRAPH_TEST_SEED={night}:", .. kinds]));
    }

    protected static string ResultOf(Func<object?> call)
    {
        object? result = null;
        return Record.Exception(() => { result = call(); }) switch
        {
            null => $"{result}",
            SocketException socket => $"!{socket.SocketErrorCode}",
            var failure => $"!{failure.GetType().Name}",
        };
    }

    protected abstract void Execute();

    protected T Pick<T>(params T[] choices) => choices[Random.Next(choices.Length)];

    protected void Do(string name, string arguments, Action call) => Ask(name, arguments, () =>
    {
        call();
        return "ok";
    });

    protected void Ask(string name, string arguments, Func<object?> call) => _results.Add((name, $"{name}({arguments}): {ResultOf(call)}"));

    private static Difference? FindDifference<T>(int seed)
        where T : Sequence, new()
    {
        // The simulated sequence comes first, and must leave the real folder empty.
        string folder = Directory.CreateTempSubdirectory().FullName;
        (Sequence simulated, Sequence real) = (new T(), new T());
        (simulated.Random, simulated.Folder, real.Random, real.Folder) = (new Random(seed), folder, new Random(seed), folder);
        try
        {
            var violation = Runs.Of(_ => Task.Run(simulated.Execute), (ulong)(uint)seed + 1).Violation;
            Assert.Empty(Directory.GetFileSystemEntries(folder));
            real.Execute();
            Assert.NotEmpty(real._results);
            simulated._results.AddRange(violation is null ? [] : [(violation.Name, $"{violation.Name}: {violation.Message}")]);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        int equal = real._results.Zip(simulated._results).TakeWhile(static pair => pair.First == pair.Second).Count();
        var (expected, actual) = (real._results.ElementAtOrDefault(equal), simulated._results.ElementAtOrDefault(equal));
        string before = string.Concat(real._results.Take(equal).Select(static one => $"               {one.Line}\n"));
        return expected == actual ? null
            : new(expected.Call ?? actual.Call, $"seed {seed}:\n{before}    real       {expected.Line}\n    simulated  {actual.Line}");
    }

    private sealed record Difference(string Call, string Text);
}
