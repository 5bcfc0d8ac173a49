using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a feed while subscribers come and go, and while some handlers ignore their token.</summary>
internal sealed class ChangeFeedStops : DatabaseSubject
{
    // There is room for each operator once, so a subscription that stays in the feed makes the next one fail.
    private static readonly ChangeFeedOptions Options = new() { QueueMax = 2, SubscribersMax = 5, StopLimit = TimeSpan.FromSeconds(1) };
    private static readonly GraphCommand Command = new(new CreateNode(LabelSet.Empty, PropertyMap.Empty));
    private static readonly GraphOutcome Done = GraphOutcome.Applied([]);

    public override string Name => "ChangeFeed";

    public override TimeSpan Bound => Options.StopLimit;

    public override TimeSpan? PromisedBound => new ChangeFeedOptions().StopLimit;

    public override string BoundNote => "`StopLimit`; also for a `Subscription`";

    // An operation that began just before the stop still makes its own pauses: three of at most 0.8 ms.
    public override TimeSpan AnswerTimeout => TimeSpan.FromMicroseconds(3 * 800);

    public override IReadOnlyList<StopFault> Faults => [];

    public override IReadOnlyList<string> States => ["idle", "telling"];

    public override double Pace => 0.05;

    public override StopComponent Create(StopLab lab, IPlatform platform) => new Component(platform, disposes: lab.Plan.Variant % 2 == 1);

#pragma warning disable CA1001 // StopAsync releases it.
    private sealed class Component(IPlatform platform, bool disposes) : OwnedComponent(platform, Options.StopLimit)
#pragma warning restore CA1001
    {
        private readonly HashSet<int> _handling = [];
        private ChangeFeed? _feed;
        private ulong _index;

        public override int Operators => Options.SubscribersMax;

        public override string State => _handling.Count > 0 ? "telling" : "idle";

        public override async Task OperateAsync(int user)
        {
            ChangeFeed feed = _feed ?? throw NotRunning();
            Subscription subscription = feed.Subscribe($"subscriber-{user}", (_, token) => HandleAsync(user, token));
            for (int i = 0; i < 3; i++)
            {
                feed.Applied(++_index, Command, Done);
                await Platform.Clock.DelayAsync(TimeSpan.FromMicroseconds(200 * user), StopLab.Uncancelled);
            }

            await subscription.DisposeAsync();
            Assert.DoesNotContain(user, _handling);
        }

        public override bool IsRefusal(Exception exception) => base.IsRefusal(exception) || exception is ObjectDisposedException;

        protected override Task OpenAsync(TaskScope owner, CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _feed = new ChangeFeed(Platform, owner, 0, Options);
            return Task.CompletedTask;
        }

        protected override Task StopOpenedAsync() =>
            (disposes ? _feed?.DisposeAsync().AsTask() : _feed?.StopAsync()) ?? Task.CompletedTask;

        private async Task HandleAsync(int user, CancellationToken cancellation)
        {
            _handling.Add(user);
            try
            {
                await Platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(2 * user), user % 2 == 0 ? cancellation : StopLab.Uncancelled);
            }
            finally
            {
                _handling.Remove(user);
            }
        }
    }
}
