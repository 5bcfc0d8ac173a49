using SimGraph.Soak.Nightly.State;

namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>The seeds of each scenario and profile.</summary>
internal sealed class ScenarioBlocks(SoakSession session, IEnumerable<(ulong First, long Count)> seeds) : IFleetWork
{
    private readonly Turn[] _turns =
    [
        .. from range in seeds
           from subject in session.Subjects
           select new Turn(subject.Scenario, subject.Profile, range.First) { Seeds = range.Count },
    ];

    public IReadOnlyList<long> Blocks => field ??= Array.ConvertAll(_turns, static turn => turn.Seeds!.Value);

    public async Task RunAsync(int block, CancellationToken cancellation)
    {
        if (block == 0)
        {
            foreach (Turn repetition in session.Repetitions())
            {
                await session.RunTurnAsync(SoakState.NumberOf(repetition.ToString()), repetition, cancellation);
            }

            await session.RunCanaryAsync(cancellation);
        }

        await session.RunTurnAsync(block, _turns[block], cancellation);
    }
}
