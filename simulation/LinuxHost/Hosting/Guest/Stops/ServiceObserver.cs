using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Stops.Rules;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Finds the leaks of a service: work that outlives a stop, and resources that outlive <c>Main</c>.</summary>
internal sealed class ServiceObserver(HostedProcess process) : IProcessObserver, INetworkObserver
{
    private readonly StopWatcher _stops =
        new(process, new OwnCode(process.Command.Program, process.Assemblies), new AsyncLocal<object?>(), harness: null);

    public INetworkObserver Network => this;

    public void OnCall(HostedThread self, ThreadCall call, object? subject, int milliseconds) =>
        _stops.OnCall(self, call, subject, milliseconds);

    public void OnThread(HostedThread thread) => _stops.OnThread(thread);

    public bool OnConnecting(TcpSocket socket, ReadOnlySpan<byte> address) => _stops.OnConnecting(socket);

    public void OnMessage() => _stops.OnMessage();

    public IReadOnlyList<LeakedResource> FindLeftovers(IEnumerable<HostedThread> started) =>
        [.. ProgramRemains.Of(process, started), .. LateWork(isStuck: false)];

    public IEnumerable<string> DescribePendingStops() =>
        _stops.Review.HasPendingStop ? LateWork(isStuck: true).Take(1).Select(static stop => stop.Text) : [];

    /// <summary>Returns the work of a service that has outlived a stop, or that keeps one from ending.</summary>
    private IEnumerable<LeakedResource> LateWork(bool isStuck) =>
        _stops.Review.Rulings(isStuck)

            // With --leaks, each of these is a violation. A timeout that may be intended, as for a peer that is down, leaks nothing.
            .Where(static one => one.Ruling is not { Rule: StopTimesOut, IsError: false })
            .Select(static one => new LeakedResource("work", $"{one.Ruling.Title}\n{one.Ruling.Story()}")
            {
                IsError = one.Ruling.IsError,
                Place = one.Stop.PlaceOf(one.Ruling.Breach.Work),
            })
            .DistinctBy(static leftover => leftover.Place);
}
