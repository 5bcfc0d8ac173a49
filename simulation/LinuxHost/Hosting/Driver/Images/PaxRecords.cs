using System.Buffers.Text;

namespace SimGraph.Hosting.Driver.Images;

/// <summary>The records of a PAX header, each of the form <c>LENGTH NAME=VALUE</c> and a line feed.</summary>
internal static class PaxRecords
{
    /// <summary>
    /// Replaces the line feeds inside extended attributes, which are binary. The framework's reader takes each for the end of a record.
    /// Bytes that are not records stay as they are.
    /// </summary>
    public static void MaskLineFeeds(Span<byte> records)
    {
        while (Utf8Parser.TryParse(records, out int length, out int digits) && length > digits && length <= records.Length
            && records[length - 1] == '\n')
        {
            Span<byte> record = records[digits..(length - 1)];
            if (record.StartsWith(" SCHILY.xattr."u8) || record.StartsWith(" SCHILY.acl."u8))
            {
                record.Replace((byte)'\n', (byte)' ');
            }

            records = records[length..];
        }
    }
}
