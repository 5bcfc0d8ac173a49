using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Network;
using SimGraph.Tests.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Hosting.Sockets;

public sealed class NameServerTests
{
    private const byte V4 = 1, Pointer = 12, V6 = 28;

    /// <summary>The expected text has the response code, and the data of each record.</summary>
    [Theory]
    [InlineData("server", V4, "None", "0 0A000001")]
    [InlineData("SERVER", V4, "None", "0 0A000001")]
    [InlineData("server", V6, "None", "0")]
    [InlineData("unknown", V4, "None", "3")]
    [InlineData("1.0.0.10.in-addr.arpa", Pointer, "None", "0 0673657276657200")]
    [InlineData("9.9.9.10.in-addr.arpa", Pointer, "None", "3")]
    [InlineData("server", V4, "DnsFailure", "2")]
    [InlineData("server", V4, "DnsStall", null)]
    [InlineData("server", V4, "DeadAddress", "0 0A000000 0A000001")]
    [InlineData("client", V4, "DnsFailure", "0 0A000002")]
    public void A_query_is_answered_according_to_the_faults(string name, byte type, string fault, string? expected) =>
        NetworkRun.Run(NetworkFaultOptions.None, async run =>
        {
            byte[] query = QueryOf(name, type);
            byte[]? answer = await AskAsync(run, query, Enum.Parse<SystemCallFault>(fault));
            Assert.Equal(expected, answer is null ? null : string.Join(' ', Describe(answer, query.Length)));
        });

    [Fact]
    public void A_truncated_query_gets_no_answer() => NetworkRun.Run(NetworkFaultOptions.None, async run =>
    {
        byte[] query = QueryOf("server", V4);
        for (int length = 0; length < query.Length; length++)
        {
            Assert.Null(await AskAsync(run, query[..length], SystemCallFault.None));
        }
    });

    private static byte[] QueryOf(string name, byte type) =>
    [
        0x12, 0x34, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0,
        .. name.Split('.').SelectMany(static label => Encoding.ASCII.GetBytes(label).Prepend((byte)label.Length)), 0, 0, type, 0, 1,
    ];

    private static IEnumerable<string> Describe(byte[] answer, int offset)
    {
        const int RecordHeaderBytes = 12;
        yield return $"{answer[3] & 0xF}";
        for (int i = 0; i < answer[7]; i++)
        {
            offset += RecordHeaderBytes;
            yield return Convert.ToHexString(answer, offset, answer[offset - 1]);
            offset += answer[offset - 1];
        }
    }

    private static async Task<byte[]?> AskAsync(NetworkRun run, byte[] query, SystemCallFault fault)
    {
        var shared = new SharedKernel(run.World, static () => { });
        shared.Faults.Inject(run.Client, fault);
        var socket = new UdpSocket(new KernelProgram(run.Client, run.ClientPlatform, shared), isV6: false);
        Assert.Equal(0, socket.Send(query, SocketAddress.Of(isV6: false, NameServer.Address, NameServer.Port)));
        await run.PassAsync(1);
        return socket.Receive(peeks: false, out Datagram? answer) == 0 ? answer!.Bytes : null;
    }
}
