using System.Threading.Channels;

namespace SimGraph.FlakyTests;

/// <summary>Tests that look at other work at the wrong time. They assert only if the variable FLAKY_SHOWS_ORDER is set.</summary>
[TestClass]
public sealed class Early
{
    private static bool Asserts => Environment.GetEnvironmentVariable("FLAKY_SHOWS_ORDER") is not null;

    [Test]
    public async Task Handler_has_not_run()
    {
        var events = Channel.CreateUnbounded<Guid>();
        Task<Guid> handler = HandleAsync(events.Reader);

        events.Writer.TryWrite(Guid.NewGuid());

        Expect.True(!Asserts || handler.IsCompleted);
        await handler;
    }

    [Test]
    public async Task Delay_is_pending_at_first()
    {
        Task delay = Task.Delay(1);
        Expect.True(!delay.IsCompleted || !Asserts);
        await delay;
    }

    private static async Task<Guid> HandleAsync(ChannelReader<Guid> events) => await events.ReadAsync().ConfigureAwait(false);
}
