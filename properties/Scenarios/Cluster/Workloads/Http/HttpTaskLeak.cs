using SimGraph.Http.Monitoring;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Leaks tasks in a member for a while, on top of its real load, and checks the alert. The checks count samples rather than time, so pauses
/// and clock faults cannot mislead them.
/// </summary>
internal sealed class HttpTaskLeak
{
    private const int LeakingSamples = 16;

    private readonly TaskGrowthOptions _options;
    private readonly Machine _machine;
    private readonly IPlatform _platform;
    private readonly TaskGrowthAlert _alert;
    private readonly TaskScope _leaked;
    private readonly List<int> _window = [];
    private readonly List<int> _minima = [];
    private readonly int _tasksPerSample;
    private int _samples;

    private HttpTaskLeak(Machine machine, IPlatform platform, TaskScope leaked)
    {
        _machine = machine;
        _platform = platform;
        _leaked = leaked;
        Random random = platform.Random.Get("task-leak.options");
        _options = new TaskGrowthOptions
        {
            Window = TimeSpan.FromMilliseconds(random.Next(300, 500)),
            SamplesPerWindow = random.Next(2, 4),
            Windows = random.Next(3, 5),
            GrowthMin = random.Next(6, 16),
        };
        _alert = new TaskGrowthAlert(platform, Sample, _options);
        _tasksPerSample = platform.Random.Get("task-leak.rate").Next(5);
    }

    /// <summary>Runs until it is cancelled, and then ends the leaked tasks.</summary>
    public static async Task RunAsync(Machine machine, IPlatform platform, CancellationToken cancellationToken)
    {
        await using var leaked = new TaskScope(platform.Tasks, "leaked");
        await new HttpTaskLeak(machine, platform, leaked)._alert.RunAsync(cancellationToken);
    }

    private int Sample()
    {
        if (_window.Count == _options.SamplesPerWindow)
        {
            _minima.Add(_window.Min());
            _window.Clear();
            Check();
        }

        _samples++;
        for (int i = 0; i < _tasksPerSample && _samples <= LeakingSamples; i++)
        {
            _leaked.Run("task", async token => await _platform.Clock.DelayAsync(TimeSpan.FromSeconds(8), token));
        }

        _window.Add(_machine.Process!.Ledger.CountOf(LedgerKind.Task));
        return _window[^1];
    }

    /// <summary>Checks only the clear cases: steady growth beyond all earlier counts, and no growth.</summary>
    private void Check()
    {
        int[] recent = [.. _minima.TakeLast(_options.Windows + 1)];
        int rises = recent.Zip(recent.Skip(1)).Count(static pair => pair.Second > pair.First);
        bool grows = rises == _options.Windows && recent[^1] - recent[0] >= _options.GrowthMin
            && recent[0] == _minima.SkipLast(_options.Windows).Max();
        bool isCalm = rises == 0 || recent[^1] == _minima.Min() || _minima.Max() - _minima.Min() < _options.GrowthMin;
        _machine.World.Count(_alert.IsRaised ? "http.task-alert-on" : "http.task-alert-off");
        if (_alert.IsRaised ? isCalm : grows)
        {
            _machine.World.Fail(
                ViolationClass.Safety, grows ? "http.task-growth-missed" : "http.task-growth-false-alert",
                $"{_machine.Name}: the alert is {(grows ? "off" : "on")} after windows with at least {string.Join(", ", _minima)} tasks");
        }
    }
}
