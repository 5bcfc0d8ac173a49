using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Cancels the connection to a name whose first two hosts are unreachable, or whose hosts all answer too late.</summary>
internal sealed class ConnectionRaceStops : DatabaseSubject
{
    private static readonly NetworkAddress Address = new("service.test", 7000);

    public override string Name => "ConnectionRace";

    public override TimeSpan Bound => TimeSpan.Zero;

    public override string BoundNote => "ended by its token";

    public override IReadOnlyList<StopFault> Faults => NetworkFaults;

    public override IReadOnlyList<string> States => ["racing", "connected"];

    public override double Pace => 0.2;

    public override Task PrepareAsync(StopLab lab)
    {
        string[] hosts = ["a", "b", "c"];
        foreach (string host in hosts)
        {
            lab.BootPeer(host, async (platform, stop) =>
            {
                await using IListener listener = await platform.Network.ListenAsync(Address with { Host = host }, StopLab.Uncancelled);
                await StopLab.UntilStoppedAsync(stop);
            });
        }

        if (!AnswersLate(lab))
        {
            lab.World.Network.CutAll(lab.Peers[0]);
            lab.World.Network.CutAll(lab.Peers[1]);
        }

        lab.World.Network.Names.Set(Address.Host, hosts);
        return Task.CompletedTask;
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(lab, platform);

    private static bool AnswersLate(StopLab lab) => lab.Plan.Variant % 2 == 1;

    private sealed class Component(StopLab lab, IPlatform platform) : CancelledCall
    {
        private int _attempts;

        public override string State => _attempts > 1 ? "racing" : "running";

        public override bool IsAnswer(Exception exception) => lab.Plan.Fault != StopFault.None && exception is NetworkException;

        protected override async Task RunAsync(CancellationToken stopping)
        {
            try
            {
                await using IConnection winner =
                    await ConnectionRace.ConnectAsync(platform.Names, platform.Clock, Address, AttemptAsync, stopping);
                lab.World.Count("connected");
            }
            finally
            {
                lab.Require(_attempts == 0, "stop.call-pending", "the race has ended, but one of its attempts has not");
            }
        }

        private async ValueTask<IConnection> AttemptAsync(string host, CancellationToken cancellationToken)
        {
            _attempts++;
            try
            {
                IConnection connection = await platform.Network.ConnectAsync(Address with { Host = host }, cancellationToken);
                if (AnswersLate(lab))
                {
                    // Returns the connection only after the attempt is cancelled, so ConnectionRace must close it.
                    await cancellationToken.WhenCancelledAsync(out _);
                }

                return connection;
            }
            finally
            {
                _attempts--;
            }
        }
    }
}
