using System.Collections.Immutable;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class RetainedItemsTests
{
    [Fact]
    public void An_idle_program_with_empty_collections_passes() => Assert.Null(ViolationOf(static _ => { }));

    [Fact]
    public void A_forgotten_entry_is_a_leak_that_names_its_field()
    {
        Violation leak = Assert.IsType<Violation>(ViolationOf(static server => server.Sessions.Add(1, new Session())));
        Assert.Equal((ViolationClass.Leak, "leak.retained"), (leak.Class, leak.Name));
        Assert.Equal("a is idle, and still holds items in Server.Sessions (1)", leak.Message);
    }

    [Fact]
    public void A_limit_allows_items_and_their_own_collections_are_still_examined() => Assert.EndsWith(
        "items in Session.Requests (3)",
        ViolationOf(
            static server =>
            {
                server.Sessions.Add(1, new Session { Requests = { 1, 2 } });
                server.Sessions.Add(2, new Session { Requests = { 3 } });
            },
            sessionsMax: 2)?.Message,
        StringComparison.Ordinal);

    [Fact]
    public void An_occupied_array_slot_counts() => Assert.EndsWith(
        "items in Server.Slots (1)", ViolationOf(static server => server.Slots[2] = new Session())?.Message, StringComparison.Ordinal);

    [Fact]
    public void Items_of_an_immutable_array_are_examined_and_not_counted() => Assert.EndsWith(
        "items in Session.Requests (1)",
        ViolationOf(static server => server.Fixed = [new Session { Requests = { 1 } }])?.Message,
        StringComparison.Ordinal);

    [Fact]
    public void Callbacks_that_stay_registered_with_a_token_count() => Assert.EndsWith(
        $"items in {RetainedItems.Registrations} (2)",
        ViolationOf(static server =>
        {
            server.Closing.Token.Register(static () => { });
            server.Closing.Token.Register(static () => { }).Dispose();
            server.Closing.Token.Register(static () => { });
        })?.Message,
        StringComparison.Ordinal);

    [Fact]
    public void An_item_that_expires_before_the_timeout_is_not_a_leak() =>
        Assert.Null(ViolationOf(static server => server.Expiring.Enqueue("key")));

    private static Violation? ViolationOf(Action<Server> work, int sessionsMax = 0) =>
        new World(new WorldOptions { Seed = 1 }).Run((world, harness) => new IdleRun(world, harness, work, sessionsMax).RunAsync())
            .Violation;

    private sealed class IdleRun(World world, IPlatform harness, Action<Server> work, int sessionsMax)
        : PhasedRun(world, harness, new PhaseTimes(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1)))
    {
        public override IReadOnlyList<Machine> Machines { get; } = [world.AddMachine("a", new MachineOptions())];

        public override void Boot(Machine machine) => machine.Boot(async (platform, stop) =>
        {
            using var closing = new CancellationTokenSource();
            var server = new Server(platform.Clock, closing);
            work(server);
            await using var scope = new TaskScope(platform.Tasks, "server");
            scope.Run("expire", server.ExpireAsync);
            await platform.Clock.DelayAsync(TimeSpan.FromDays(1), stop);
        });

        protected override void Start(TaskScope faults) => BootAll();

        protected override Task RecoverAsync() => RequireNothingRetainedAsync(
            new RetainedItems(
                static type => type.DeclaringType == typeof(RetainedItemsTests),
                new Dictionary<string, int> { ["Server.Sessions"] = sessionsMax }),
            TimeSpan.FromMinutes(1));
    }

    private sealed class Server(TimeProvider clock, CancellationTokenSource closing)
    {
        public Dictionary<int, Session> Sessions { get; } = [];

        public Session?[] Slots { get; } = new Session?[4];

        public ImmutableArray<Session> Fixed { get; set; }

        public Queue<string> Expiring { get; } = [];

        public CancellationTokenSource Closing => closing;

        public async Task ExpireAsync(CancellationToken cancellationToken)
        {
            while (true)
            {
                await clock.DelayAsync(TimeSpan.FromSeconds(20), cancellationToken);
                Expiring.Clear();
            }
        }
    }

    private sealed class Session
    {
        public List<int> Requests { get; } = [];
    }
}
