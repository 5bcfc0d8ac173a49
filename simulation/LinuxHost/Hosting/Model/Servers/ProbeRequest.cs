using System.Text;
using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>The request with which a preset probes its server.</summary>
/// <param name="bytes">The request.</param>
/// <param name="isComplete">Whether the bytes so far are enough of the answer.</param>
internal sealed class ProbeRequest(byte[] bytes, Func<ReadOnlySpan<byte>, bool> isComplete)
{
    private const int AnswerBytesMax = 512;

    /// <summary>Creates a request of a text protocol, whose answer is one line.</summary>
    public static ProbeRequest OfLine(string line) =>
        new(Encoding.Latin1.GetBytes($"{line}\r\n"), static answer => answer.Contains((byte)'\n'));

    /// <summary>Returns the beginning of the answer, with one character for each byte.</summary>
    public async Task<string> SendAsync(IConnection connection, CancellationToken cancellationToken)
    {
        await connection.WriteAsync(bytes, cancellationToken);
        byte[] answer = new byte[AnswerBytesMax];
        int length = 0;
        while (length < answer.Length && !isComplete(answer.AsSpan(0, length))
            && await connection.ReadAsync(answer.AsMemory(length), cancellationToken) is > 0 and var count)
        {
            length += count;
        }

        return Encoding.Latin1.GetString(answer, 0, length);
    }
}
