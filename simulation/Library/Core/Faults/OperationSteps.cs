using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Faults;

/// <summary>
/// Consecutive steps of one kind of operation in one run. The turns of a loop all have the same sites, so the system marks them with a
/// probe. A run can have thousands: it keeps one block of them, and each block has the same chance.
/// </summary>
/// <param name="seed">Selects the block.</param>
internal sealed class OperationSteps(ulong seed)
{
    private const int BlockSteps = 16;

    private readonly List<SweepPoint> _points = [];
    private ulong _seen;
    private long _latestSchedulerStep = -1;
    private bool _keepsBlock;

    public IReadOnlyList<SweepPoint> Points => _points;

    public static bool IsStep(string probe) => probe.EndsWith(".step", StringComparison.Ordinal);

    public void Add(in SweepPoint point)
    {
        // A fault begins when the task next waits, so steps without a wait between them would all give the same run.
        if (point.Step == _latestSchedulerStep)
        {
            return;
        }

        _latestSchedulerStep = point.Step;
        if (_seen % BlockSteps == 0)
        {
            // Reservoir sampling: block n replaces the kept one with a chance of one in n.
            ulong block = (_seen / BlockSteps) + 1;
            _keepsBlock = StableHash.Combine(seed, block) % block == 0;
            if (_keepsBlock)
            {
                _points.Clear();
            }
        }

        _seen++;
        if (_keepsBlock)
        {
            _points.Add(point);
        }
    }
}
