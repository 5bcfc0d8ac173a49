using System.Security.Cryptography;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>Reads another stream up to a limit, and computes its digest. It does not own that stream.</summary>
internal sealed partial class DigestStream(Stream source, CancellationToken cancellation) : Stream
{
    public const string Prefix = "sha256:";

    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private long _position;

    public long BytesMax { get; init; } = ImageLimits.Bytes;

    /// <summary>
    /// While tar headers are read, zeros follow the end of the source, because some tools omit the last padding and the end marker.
    /// </summary>
    public bool ReadsHeaders { get; set; }

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => _position; set => throw new NotSupportedException(); }

    [GeneratedRegex($@"^{Prefix}[0-9a-f]{{64}}\z")]
    private static partial Regex Form { get; }

    /// <summary>Returns the digits of a digest, which are safe as a file name.</summary>
    public static string DigitsOf(string? digest) => digest is not null && Form.IsMatch(digest) ? digest[Prefix.Length..]
        : throw new UsageException($"has the digest {Spelling.Quote(digest ?? string.Empty)}, which is not a SHA-256 digest");

    /// <summary>Reads the rest, and returns the digest of everything.</summary>
    /// <param name="file">Names the source in the error.</param>
    /// <param name="expected">Null to accept any digest.</param>
    public string Verify(string file, string? expected)
    {
        CopyTo(Null);
        string actual = Prefix + Convert.ToHexStringLower(_hash.GetCurrentHash());
        return expected is null || expected == actual ? actual : throw new UsageException(
            $"is damaged: {Spelling.Quote(file)} has the digest {actual} instead of {expected}; save or copy the image again");
    }

    public override int Read(Span<byte> buffer)
    {
        cancellation.ThrowIfCancellationRequested();

        // The tar reader asks for all records of a PAX header at once.
        int count = ReadsHeaders ? source.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false) : source.Read(buffer);
        _hash.AppendData(buffer[..count]);
        if (ReadsHeaders)
        {
            PaxRecords.MaskLineFeeds(buffer[..count]);
            buffer[count..].Clear();
            count = buffer.Length;
        }

        return (_position += count) <= BytesMax ? count : throw ImageLimits.TooLarge();
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override void Flush() => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _hash.Dispose();
        base.Dispose(disposing);
    }
}
