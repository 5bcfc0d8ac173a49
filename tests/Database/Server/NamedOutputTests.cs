using System.IO.Pipes;
using SimGraph.Runtime.Disk;
using SimGraph.Server;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class NamedOutputTests
{
    [Fact]
    [LinuxOnly("the test needs the descriptor of a pipe")]
    public void A_pipe_whose_reader_has_gone_fails()
    {
        using var reader = new AnonymousPipeServerStream(PipeDirection.In);
        using var writer = reader.ClientSafePipeHandle;
        using var output = NamedOutput.OpenStandard(writer.DangerousGetHandle());
        output.WriteByte(7);
        Assert.Equal(7, reader.ReadByte());
        reader.SafePipeHandle.Dispose();

        Assert.Equal("standard output", Assert.Throws<DiskException>(() => output.WriteByte(8)).Path);
    }
}
