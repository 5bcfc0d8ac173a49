using SimGraph.Http.Monitoring;
using SimGraph.Runtime;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Cancels the alert before and after it is raised.</summary>
internal sealed class TaskGrowthAlertStops : DatabaseSubject
{
    private static readonly TaskGrowthOptions Options = new() { Window = TimeSpan.FromMilliseconds(300), Windows = 2, GrowthMin = 1 };

    public override string Name => "TaskGrowthAlert";

    public override TimeSpan Bound => TimeSpan.Zero;

    public override string BoundNote => "ended by its token";

    public override IReadOnlyList<StopFault> Faults => [];

    public override IReadOnlyList<string> States => ["quiet", "raised"];

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private sealed class Component(IPlatform platform) : CancelledCall
    {
        private TaskGrowthAlert? _alert;
        private int _tasks;

        public override string State => _alert is { IsRaised: true } ? "raised" : "quiet";

        protected override Task RunAsync(CancellationToken stopping)
        {
            _alert = new TaskGrowthAlert(platform, () => ++_tasks, Options);
            return _alert.RunAsync(stopping);
        }
    }
}
