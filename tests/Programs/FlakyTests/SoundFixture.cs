namespace SimGraph.FlakyTests;

/// <summary>Owns a timer, which is no leak of the tests that share it.</summary>
public sealed class Heartbeat : IDisposable
{
    private readonly Timer _timer = new(static _ => { }, null, 60_000, 60_000);

    public bool IsDisposed { get; private set; }

    public void Dispose()
    {
        IsDisposed = true;
        _timer.Dispose();
    }
}

/// <summary>A correct test that needs the set-up and the tear-down of its class.</summary>
[TestClass]
#if XUNIT2 || XUNIT3
public sealed class SoundFixture(Heartbeat heartbeat) : IClassFixture<Heartbeat>
{
    private Heartbeat? Shared => heartbeat;
#else
public sealed class SoundFixture
{
    private static Heartbeat? Shared { get; set; }
#endif

#if NUNIT
    [OneTimeSetUp]
    public static void Start() => Shared = new();

    [OneTimeTearDown]
    public static void Stop() => Shared?.Dispose();
#elif MSTEST
    [ClassInitialize]
    public static void Start(TestContext context) => Shared = new();

    [ClassCleanup]
    public static void Stop() => Shared?.Dispose();
#elif TUNIT
    [Before(HookType.Class)]
    public static void Start() => Shared = new();

    [After(HookType.Class)]
    public static void Stop() => Shared?.Dispose();
#endif

    [Test]
    public void Uses_its_fixture() => Expect.True(Shared is { IsDisposed: false });
}
