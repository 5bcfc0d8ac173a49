using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>These run alone, because a child process of another test would keep closed sockets open for a moment.</summary>
[CollectionDefinition(DisableParallelization = true)]
[Collection(typeof(SocketSequenceTests))]
[LinuxOnly("other systems have other errors")]
public sealed class SocketSequenceTests
{
    [Fact]
    public void The_ends_of_a_connection_behave_as_on_Linux() => Sequence.Compare<StreamSequence>(100);

    [Fact]
    public void Connections_open_as_on_Linux() => Sequence.Compare<OpeningSequence>(100);

    [Fact]
    public void Datagrams_behave_as_on_Linux() => Sequence.Compare<DatagramSequence>(100);

    [Fact]
    public void Options_are_checked_and_read_back_as_on_Linux() => Sequence.Compare<OptionSequence>(100);
}
