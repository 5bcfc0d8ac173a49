namespace SimGraph.Storage.Log;

/// <summary>How the payload of a record is stored. Values are part of the on-disk format.</summary>
internal enum PayloadEncoding : byte
{
    /// <summary>Uncompressed.</summary>
    Plain = 0,

    /// <summary>The four-byte uncompressed length, followed by an LZ4 block.</summary>
    Lz4 = 1,
}
