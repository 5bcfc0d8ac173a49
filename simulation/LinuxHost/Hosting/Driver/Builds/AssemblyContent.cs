// The bytes of an assembly depend on the folder of its sources: through the path of its symbols, and through the paths that the compiler
// passes for [CallerFilePath], to methods and to attributes such as xunit's [Fact]. So the user's own assemblies are hashed without those.
// The module version is no substitute, because it also depends on the folder, and stays the same when a tool rewrites the code.

using System.Buffers.Binary;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Hashes the files of a program, with the same result in each clone.</summary>
internal static partial class AssemblyContent
{
    public static Guid HashOf(string file, OwnAssemblies own)
    {
        if (!file.EndsWith(".dll", StringComparison.Ordinal) || !own.Contains(file))
        {
            return FileContent.HashOf(file);
        }

        try
        {
            using var image = new PEReader(File.OpenRead(file));
            return image.HasMetadata ? HashOf(image, image.GetMetadataReader()) : FileContent.HashOf(file);
        }
        catch (BadImageFormatException)
        {
            return FileContent.HashOf(file);
        }
    }

    private static Guid HashOf(PEReader image, MetadataReader metadata)
    {
        // Each call of the hash function enters a native library, so the many small parts are collected first.
        using var content = new MemoryStream();

        byte[] tables = ProgramIdentity.TablesOf(image, metadata);
        int names = metadata.GetHeapMetadataOffset(HeapIndex.String);
        content.Write(ProgramIdentity.WithoutPathChecksums(tables[names..(names + metadata.GetHeapSize(HeapIndex.String))]));
        foreach (TableIndex table in Enum.GetValues<TableIndex>())
        {
            AppendRows(content, table, tables, metadata);
        }

        Dictionary<int, int> ranks = AppendLiterals(content, metadata);
        foreach (int address in metadata.MethodDefinitions.Select(method => metadata.GetMethodDefinition(method).RelativeVirtualAddress))
        {
            byte[] body = address == 0 ? [] : [.. image.GetSectionData(address).GetContent(0, image.GetMethodBody(address).Size)];
            ReplaceLiterals(body, ranks);
            content.Write(body);
        }

        foreach (FieldDefinitionHandle field in metadata.FieldDefinitions)
        {
            content.Write(DataOf(metadata.GetFieldDefinition(field), image, metadata));
        }

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(content.GetBuffer(), 0, (int)content.Length);
        DirectoryEntry resources = image.PEHeaders.CorHeader!.ResourcesDirectory;
        hash.AppendData(image.GetSectionData(resources.RelativeVirtualAddress).GetContent(0, resources.Size).AsSpan());
        return new Guid(hash.GetHashAndReset().AsSpan(0, 16));
    }

    // A row refers to a blob by an offset, which depends on the lengths of the paths before it. So the blob itself takes that place.
    private static void AppendRows(MemoryStream content, TableIndex table, byte[] tables, MetadataReader metadata)
    {
        int rows = metadata.GetTableRowCount(table);
        content.Write(BitConverter.GetBytes(rows));
        if (rows == 0)
        {
            return;
        }

        int rowBytes = metadata.GetTableRowSize(table), offsetBytes = metadata.GetTableRowSize(TableIndex.StandAloneSig);
        int[] columns = BlobColumnsOf(table, last: rowBytes - offsetBytes, nameBytes: metadata.GetTableRowSize(TableIndex.ModuleRef));
        for (int number = 0; number < rows; number++)
        {
            ReadOnlySpan<byte> row = tables.AsSpan(metadata.GetTableMetadataOffset(table) + (number * rowBytes), rowBytes);
            int done = 0;
            foreach (int column in columns)
            {
                int offset = offsetBytes == sizeof(ushort) ? BinaryPrimitives.ReadUInt16LittleEndian(row[column..])
                    : BinaryPrimitives.ReadInt32LittleEndian(row[column..]);
                byte[] blob = metadata.GetBlobBytes(MetadataTokens.BlobHandle(offset));
                blob = table == TableIndex.CustomAttribute ? WithoutSourceFolders(blob) : blob;
                content.Write(row[done..column]);
                content.Write(BitConverter.GetBytes(blob.Length));
                content.Write(blob);
                done = column + offsetBytes;
            }

            content.Write(row[done..]);
        }
    }

    // The positions of the offsets of blobs in a row, by ECMA-335, II.22.
    private static int[] BlobColumnsOf(TableIndex table, int last, int nameBytes) => table switch
    {
        TableIndex.MethodDef => [8 + nameBytes],
        TableIndex.Assembly => [16],
        TableIndex.AssemblyRef => [12, last],
        TableIndex.Field or TableIndex.MemberRef or TableIndex.Constant or TableIndex.CustomAttribute or TableIndex.FieldMarshal
            or TableIndex.DeclSecurity or TableIndex.StandAloneSig or TableIndex.Property or TableIndex.TypeSpec or TableIndex.File
            or TableIndex.MethodSpec => [last],
        _ => [],
    };

    // A string argument of an attribute follows its length, which has one byte, or two if the first has its highest bit set. Each position
    // is tried, because the size of an enum before it is only known to the assembly of that enum.
    private static byte[] WithoutSourceFolders(byte[] arguments)
    {
        if (!arguments.AsSpan().ContainsAny((byte)'/', (byte)'\\'))
        {
            return arguments;
        }

        string text = Encoding.Latin1.GetString(arguments);
        for (int i = 0; i + 1 < text.Length; i++)
        {
            (int start, int length) = text[i] < 0x80 ? (i + 1, text[i]) : (i + 2, ((text[i] & 0x3F) << 8) | text[i + 1]);
            if (start + length <= text.Length && SourceFolder.IsMatch(text.AsSpan(start, length)))
            {
                text = text[..i] + SourceFolder.Replace(text.Substring(start, length), string.Empty) + text[(start + length)..];
            }
        }

        return Encoding.Latin1.GetBytes(text);
    }

    // Returns the rank of each literal by its token. A token is an offset, so it depends on the lengths of the paths before it.
    private static Dictionary<int, int> AppendLiterals(MemoryStream content, MetadataReader metadata)
    {
        Dictionary<int, int> ranks = [];
        for (UserStringHandle next = metadata.GetNextHandle(default(UserStringHandle)); !next.IsNil; next = metadata.GetNextHandle(next))
        {
            // The padding of the heap reads as empty literals.
            string text = SourceFolder.Replace(metadata.GetUserString(next), string.Empty);
            content.Write(text is [] ? [] : Encoding.Unicode.GetBytes($"{ranks.Count} {text.Length} {text}"));
            ranks[MetadataTokens.GetToken(next)] = ranks.Count;
        }

        return ranks;
    }

    private static void ReplaceLiterals(Span<byte> body, Dictionary<int, int> ranks)
    {
        while (body.IndexOf((byte)ILOpCode.Ldstr) is >= 0 and int position && position + sizeof(int) < body.Length)
        {
            body = body[(position + 1)..];
            if (ranks.TryGetValue(BinaryPrimitives.ReadInt32LittleEndian(body), out int rank))
            {
                BinaryPrimitives.WriteInt32LittleEndian(body, MetadataTokens.GetToken(MetadataTokens.UserStringHandle(rank)));
                body = body[sizeof(int)..];
            }
        }
    }

    // The initial value of a static field, such as the elements of a constant array.
    private static ReadOnlySpan<byte> DataOf(FieldDefinition field, PEReader image, MetadataReader metadata)
    {
        if (field.GetRelativeVirtualAddress() is not (var address and not 0))
        {
            return [];
        }

        BlobReader signature = metadata.GetBlobReader(field.Signature);
        signature.ReadSignatureHeader();
        int length = signature.ReadSignatureTypeCode() switch
        {
            SignatureTypeCode.TypeHandle when signature.ReadTypeHandle() is { Kind: HandleKind.TypeDefinition } type =>
                metadata.GetTypeDefinition((TypeDefinitionHandle)type).GetLayout().Size,
            SignatureTypeCode.Int64 => sizeof(long),
            SignatureTypeCode.Int32 => sizeof(int),
            SignatureTypeCode.Int16 => sizeof(short),
            _ => sizeof(byte),
        };
        PEMemoryBlock data = image.GetSectionData(address);
        return data.GetContent(0, Math.Min(length, data.Length)).AsSpan();
    }

    // The folder in the full path of a source file.
    [GeneratedRegex(@"^(/|[A-Za-z]:\\)(.*[/\\])?(?=[^/\\]+\.(cs|fs|vb)$)")]
    private static partial Regex SourceFolder { get; }
}
