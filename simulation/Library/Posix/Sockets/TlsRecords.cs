// Buffers and threads lie between the TLS library and the socket, so neither knows the other. A send is therefore matched with the
// plaintext by the ciphertext that it contains.

using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Posix.Sockets;

/// <summary>The records that a program has encrypted and not yet sent. Empty unless the trace or a tap needs them.</summary>
internal sealed class TlsRecords(Machine machine)
{
    // The header and 16 bytes of ciphertext identify a record, and every record is longer.
    private const int KeyLength = 21;

    // Records for other streams than TCP sockets are never matched.
    private const int RecordsMax = 1024;

    private readonly List<(byte[] Key, byte[] Plaintext)> _unsent = [];

    /// <summary>The bytes that the TLS library is encrypting, if any.</summary>
    public byte[]? Plaintext { get; set; }

    public bool IsTapped { get; set; }

    public bool IsEmpty => _unsent.Count == 0;

    /// <summary>Returns the end of a stream, in which the key of a record may begin.</summary>
    public static byte[] TailOf(byte[] tail, ReadOnlySpan<byte> sent)
    {
        byte[] bytes = [.. tail, .. sent[Math.Max(0, sent.Length - KeyLength)..]];
        return bytes[Math.Max(0, bytes.Length - KeyLength)..];
    }

    /// <summary>Receives the ciphertext of <see cref="Plaintext"/>.</summary>
    public void OnEncrypted(ReadOnlySpan<byte> ciphertext)
    {
        if (ciphertext.Length >= KeyLength)
        {
            _unsent.RemoveRange(0, _unsent.Count < RecordsMax ? 0 : 1);
            _unsent.Add((ciphertext[..KeyLength].ToArray(), Plaintext!));
        }

        Plaintext = null;
    }

    /// <summary>Records the plaintext of each record that begins in these bytes of a connection.</summary>
    public void OnSending(long connection, ReadOnlySpan<byte> bytes, IConnectionTap? tap = null)
    {
        for (int i = 0; i < _unsent.Count; i++)
        {
            if (bytes.IndexOf(_unsent[i].Key) >= 0)
            {
                machine.World.Trace.Annotate(TraceKind.Encrypt, machine, connection, null, _unsent[i].Plaintext);
                tap?.OnPlaintext(_unsent[i].Plaintext);
                _unsent.RemoveAt(i--);
            }
        }
    }
}
