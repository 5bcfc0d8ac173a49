using Xunit;

namespace SimGraph.Tests.Http;

public sealed class ChangeStreamLimitTests
{
    [Fact]
    public void Change_streams_have_their_own_limit_and_leave_room_for_writes() => HttpLab.Run(
        1,
        async lab =>
        {
            await lab.CreateAsync(1, 1, "first");
            var subscriber = new MemoryExchange("GET", "/changes");
            Task stream = lab.Services[0].ServeAsync(subscriber);
            await lab.UntilAsync(() => subscriber.Status == 200);

            Assert.Equal(201, (await lab.AskAsync(1, "POST", "/nodes", "{}")).Status);
            Assert.Equal(503, (await lab.AskAsync(1, "HEAD", "/changes")).Status);

            subscriber.HangUp();
            await stream;
            Assert.Equal(200, (await lab.AskAsync(1, "HEAD", "/changes")).Status);
        },
        static options => options with { RequestsMax = 1 });
}
