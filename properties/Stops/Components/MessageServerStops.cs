using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Cancels a server with an idle connection, or with a request whose handler ignores its token.</summary>
internal sealed class MessageServerStops : DatabaseSubject
{
    private static readonly TimeSpan Work = TimeSpan.FromMilliseconds(20);
    private static readonly NetworkAddress Address = new("m", 7000);

    public override string Name => "MessageServer";

    public override TimeSpan Bound => Work;

    public override TimeSpan? PromisedBound => TaskScope.DefaultStopLimit;

    public override string BoundNote => "ended by its token, within the limit of its `TaskScope`";

    public override IReadOnlyList<StopFault> Faults => NetworkFaults;

    public override IReadOnlyList<string> States => ["idle", "answering"];

    public override double Pace => 0.1;

    public override Task PrepareAsync(StopLab lab)
    {
        lab.BootPeer("c1", RequestAsync);
        lab.BootPeer("c2", RequestAsync);
        return Task.CompletedTask;
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform);

    private static async Task RequestAsync(IPlatform platform, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await platform.Clock.DelayAsync(Work, stop);
                await using var connection = new MessageConnection(await platform.Network.ConnectAsync(Address, stop));
                await connection.RequestAsync(new byte[1000], stop);
                await platform.Clock.DelayAsync(Work, stop);
            }
            catch (Exception exception) when (exception is IOException or OperationCanceledException)
            {
                // The network has failed, or one of the machines is stopping.
            }
        }
    }

    private sealed class Component(IPlatform platform) : CancelledCall
    {
        private int _requests;

        public override string State => _requests > 0 ? "answering" : "idle";

        protected override Task RunAsync(CancellationToken stopping) =>
            MessageServer.RunAsync(platform, Address, (request, _) => AnswerAsync(request), stopping);

        private async ValueTask<ReadOnlyMemory<byte>> AnswerAsync(ReadOnlyMemory<byte> request)
        {
            _requests++;
            await platform.Clock.DelayAsync(Work, StopLab.Uncancelled);
            _requests--;
            return request;
        }
    }
}
