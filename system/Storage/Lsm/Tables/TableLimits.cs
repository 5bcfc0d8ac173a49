namespace SimGraph.Storage.Lsm.Tables;

/// <summary>Size limits of a table. A reader rejects any length beyond them.</summary>
internal static class TableLimits
{
    public const int KeyBytesMax = 64 << 10;

    /// <summary>A range bound may be one byte longer than a key, so that a bound above all keys can be written.</summary>
    public const int BoundBytesMax = KeyBytesMax + 1;
    public const int ValueBytesMax = 64 << 20;
    public const int RestartIntervalMax = 1024;
    public const int ProbesMax = 24;

    /// <summary>Limit of a decoded data block: up to 1 MiB of entries, plus one entry of maximum size.</summary>
    public const int DataBlockBytesMax = ValueBytesMax + (4 << 20);

    /// <summary>Maximum expansion of an LZ4 block: each byte decodes to at most 255 bytes.</summary>
    public const int Lz4RatioMax = 255;
}
