using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Simulation.Network;

public sealed class LateCancellationTests
{
    private static readonly NetworkAddress Here = new("m", 1);

    [Theory]
    [InlineData("connect", FixedAnswer.Largest, true)]
    [InlineData("connect", FixedAnswer.Least, false)]
    [InlineData("accept", FixedAnswer.Largest, true)]
    [InlineData("accept", FixedAnswer.Least, false)]
    public void A_choice_decides_whether_a_cancelled_call_succeeds(string call, FixedAnswer answer, bool succeeds) =>
        Assert.Equal(succeeds, Succeeds(call, ChoicesWith(answer)));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_replay_has_a_late_cancellation_only_if_its_recording_has_the_choice(bool hasChoice)
    {
        var recorded = new RecordingChoices(ChoicesWith(FixedAnswer.Largest));
        Succeeds("connect", hasChoice ? recorded : new WithoutChoiceOfRun(recorded));

        Assert.Equal(hasChoice, Succeeds("connect", new ReplayChoices(recorded.Recording)));
    }

    private static FixedSites ChoicesWith(FixedAnswer answer) =>
        FixedSites.Of(1, (LateCancellations.OfRun, FixedAnswer.Largest), (LateCancellations.OfCall, answer));

    /// <summary>Cancels one end of a handshake after its request has arrived.</summary>
    private static bool Succeeds(string call, IChoiceSource choices)
    {
        bool succeeds = false;
        RunResult result = Worlds.Run(
            1,
            async (world, _) => await world.AddMachine("m", new()).Boot(async (platform, stop) =>
            {
                using var cancellation = new CancellationTokenSource();
                await using IListener listener = await platform.Network.ListenAsync(Here, stop);
                Task<bool> connected = ClosesAsync(platform.Network.ConnectAsync(Here, call == "connect" ? cancellation.Token : stop));
                Task<bool> cancelled = call == "connect" ? connected : ClosesAsync(listener.AcceptAsync(cancellation.Token));
                await platform.Clock.DelayAsync(NetworkRun.Exact.LatencyLoopback * 1.5, stop);
                cancellation.Cancel();
                succeeds = await cancelled;
                await connected;
            }).Exited,
            options => options with { Choices = choices, Network = NetworkRun.Exact });
        Assert.Null(result.Violation);
        return succeeds;
    }

    private static async Task<bool> ClosesAsync(ValueTask<IConnection> opening)
    {
        try
        {
            await (await opening).DisposeAsync();
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>Makes the recording of a release that did not know late cancellations.</summary>
    private sealed class WithoutChoiceOfRun(IChoiceSource inner) : IChoiceSource
    {
        public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) =>
            site.Name == LateCancellations.OfRun ? 0 : inner.Next(site, machine, ordinal, bound);
    }
}
