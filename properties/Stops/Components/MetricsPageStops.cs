using System.Diagnostics.Metrics;
using SimGraph.Http.Prometheus;
using SimGraph.Runtime;
using SimGraph.Simulation.Stops;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Disposes the page, which must then listen neither to its instruments nor for new ones.</summary>
internal sealed class MetricsPageStops : DatabaseSubject
{
    public override string Name => "MetricsPage";

    public override TimeSpan Bound => TimeSpan.Zero;

    public override string BoundNote => "the stop waits for nothing that takes time";

    public override IReadOnlyList<StopFault> Faults => [];

    public override IReadOnlyList<string> States => ["listening"];

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component();

    private sealed class Component : SingleUseComponent
    {
        private Counter<long>? _counter;

        public override string State => _counter is { Enabled: true } ? "listening" : "idle";

        private Meter Meter { get; } = new("stops");

        private MetricsPage? Page { get; set; }

        public override Task CloseAsync()
        {
            Meter.Dispose();
            return Task.CompletedTask;
        }

        protected override Task CreateAsync(CancellationToken stopping)
        {
            Page = new MetricsPage(Meter);
            _counter = Meter.CreateCounter<long>("early");
            return Task.CompletedTask;
        }

        protected override Task EndAsync()
        {
            Page?.Dispose();
            Assert.False(_counter is { Enabled: true }, "the page still receives measurements");
            Assert.False(Meter.CreateCounter<long>("late").Enabled, "the page still adds instruments");
            return Task.CompletedTask;
        }
    }
}
