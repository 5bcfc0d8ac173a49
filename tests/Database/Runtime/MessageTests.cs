using SimGraph.Runtime.Messaging;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class MessageTests
{
    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    [InlineData(Message.FramesMax, true)]
    [InlineData(Message.FramesMax + 1, false)]
    public void A_message_has_at_least_one_frame_and_at_most_its_limit(int frames, bool isValid) => Assert.Equal(
        isValid ? null : typeof(ArgumentException), Record.Exception(() => new Message(new ReadOnlyMemory<byte>[frames]))?.GetType());
}
