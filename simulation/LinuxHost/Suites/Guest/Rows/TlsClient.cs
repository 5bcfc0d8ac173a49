// SslStream keeps sessions and credentials in static caches, so a warm process would send other bytes than a new one. OpenSSL itself has no
// such state, and on a thread of the process its random numbers come from the seed.

using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>The client of a TLS connection to a simulated server, between two buffers in memory. It checks no certificate.</summary>
internal sealed unsafe class TlsClient
{
    private const int WantsToRead = 2;
    private const int RecordBytes = 16 * 1024;

    private readonly nint _library = Caller.Unsimulated(Load);
    private readonly nint _session, _input, _output;

    public TlsClient()
    {
        // The first context initializes the library, which must not consume the random numbers of the process.
        nint context = Caller.Unsimulated(() => Call("SSL_CTX_new", Call("TLS_client_method")));
        _session = Call("SSL_new", context);
        Call("SSL_CTX_free", context);
        if (_session == 0)
        {
            throw Failure();
        }

        _input = Call("BIO_new", Call("BIO_s_mem"));
        _output = Call("BIO_new", Call("BIO_s_mem"));
        Call("SSL_set_bio", _session, _input, _output);
    }

    /// <summary>Returns false if the server must first answer <see cref="TakeOutput"/>.</summary>
    public bool TryHandshake(ReadOnlySpan<byte> received)
    {
        Transfer("BIO_write", _input, received);
        int result = unchecked((int)Call("SSL_connect", _session));
        if (result <= 0 && (int)Call("SSL_get_error", _session, result) != WantsToRead)
        {
            throw Failure();
        }

        return result > 0;
    }

    public byte[] TakeOutput() => ReadAll("BIO_read", _output);

    public byte[] Encrypt(ReadOnlySpan<byte> plaintext)
    {
        Transfer("SSL_write", _session, plaintext);
        return TakeOutput();
    }

    /// <summary>Returns the content of the records that these bytes complete.</summary>
    public byte[] Decrypt(ReadOnlySpan<byte> received)
    {
        Transfer("BIO_write", _input, received);
        return ReadAll("SSL_read", _session);
    }

    public void Free()
    {
        Call("SSL_free", _session);
        Call("ERR_clear_error");
    }

    private static nint Load() =>
        NativeLibrary.TryLoad("libssl.so.3", out nint library) || NativeLibrary.TryLoad("libssl.so.1.1", out library)
            ? library : throw Failure();

    private static DatabaseException Failure() =>
        new("the TLS handshake with its server fails") { Remedy = "Let the server accept connections from 127.0.0.1 without TLS." };

    private byte[] ReadAll(string function, nint source)
    {
        List<byte> all = [];
        byte[] part = new byte[RecordBytes];
        while (Transfer(function, source, part) is > 0 and var count)
        {
            all.AddRange(part.AsSpan(0, count));
        }

        return [.. all];
    }

    private int Transfer(string function, nint subject, ReadOnlySpan<byte> bytes)
    {
        fixed (byte* start = bytes)
        {
            return bytes.IsEmpty ? 0 : unchecked((int)Call(function, subject, (nint)start, bytes.Length));
        }
    }

    private nint Call(string function, nint first = 0, nint second = 0, nint third = 0)
    {
        nint address = Caller.Unsimulated(() => NativeLibrary.GetExport(_library, function));
        return ((delegate* unmanaged<nint, nint, nint, nint>)address)(first, second, third);
    }
}
