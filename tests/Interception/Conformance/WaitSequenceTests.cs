using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

// A real thread that waits for a lock which another test holds, such as that of .NET's messages, would seem to be blocked in its call.
[CollectionDefinition(nameof(WaitSequenceTests), DisableParallelization = true)]
[Collection(nameof(WaitSequenceTests))]
[LinuxOnly("the order of waiters is that of Linux")]
public sealed class WaitSequenceTests
{
    [Fact]
    public void Waits_end_as_on_real_dotnet() => Sequence.Compare<WaitSequence>(count: 150);
}
