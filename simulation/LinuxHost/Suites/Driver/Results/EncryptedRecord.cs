using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Model.Channel;

namespace SimGraph.Hosting.Suites.Driver.Results;

/// <summary>A record of <see cref="RecordCodec"/>, compressed and encrypted with AES-GCM: its length, nonce, tag and content.</summary>
internal static class EncryptedRecord
{
    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    public static byte[] Of(byte[] record, string secret)
    {
        using var compressed = new MemoryStream();
        using (var brotli = new BrotliStream(compressed, CompressionLevel.Fastest))
        {
            brotli.Write(record);
        }

        byte[] content = compressed.ToArray(), nonce = RandomNumberGenerator.GetBytes(NonceBytes), tag = new byte[TagBytes];
        using AesGcm cipher = CipherOf(secret);
        cipher.Encrypt(nonce, content, content, tag);
        return [.. BitConverter.GetBytes(content.Length), .. nonce, .. tag, .. content];
    }

    /// <summary>Returns null if it was written with another secret.</summary>
    public static T? Read<T>(BinaryReader reader, string secret)
        where T : class
    {
        int length = reader.ReadInt32();
        byte[] nonce = reader.ReadBytes(NonceBytes), tag = reader.ReadBytes(TagBytes), content = reader.ReadBytes(length);
        using AesGcm cipher = CipherOf(secret);
        try
        {
            cipher.Decrypt(nonce, content, tag, content);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }

        using var record = new BufferedStream(new BrotliStream(new MemoryStream(content), CompressionMode.Decompress));
        return RecordCodec.ReadFrom<T>(record);
    }

    private static AesGcm CipherOf(string secret) => new(SHA256.HashData(Encoding.UTF8.GetBytes(secret)), TagBytes);
}
