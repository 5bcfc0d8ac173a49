// The bytes of an assembly depend on the folder of its sources: through the path of its symbols, and through the paths that the compiler
// passes for [CallerFilePath]. So the user's own assemblies are hashed without those. The module version is no substitute, because it
// also depends on the folder, and stays the same when a tool rewrites the code.

using System.Buffers.Binary;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;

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
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

        // The header has the size of the heap of literals.
        byte[] tables = ProgramIdentity.TablesOf(image, metadata);
        int first = metadata.GetTableMetadataOffset(TableIndex.Module), literals = metadata.GetHeapMetadataOffset(HeapIndex.UserString);
        int literalBytes = metadata.GetHeapSize(HeapIndex.UserString);
        byte[] rest = literalBytes == 0 ? tables[first..] : [.. tables[first..literals], .. tables[(literals + literalBytes)..]];
        hash.AppendData(ProgramIdentity.WithoutPathChecksums(rest));

        Dictionary<int, int> ranks = AppendLiterals(hash, metadata);
        foreach (int address in metadata.MethodDefinitions.Select(method => metadata.GetMethodDefinition(method).RelativeVirtualAddress))
        {
            byte[] body = address == 0 ? [] : [.. image.GetSectionData(address).GetContent(0, image.GetMethodBody(address).Size)];
            ReplaceLiterals(body, ranks);
            hash.AppendData(body);
        }

        foreach (FieldDefinitionHandle field in metadata.FieldDefinitions)
        {
            hash.AppendData(DataOf(metadata.GetFieldDefinition(field), image, metadata));
        }

        DirectoryEntry resources = image.PEHeaders.CorHeader!.ResourcesDirectory;
        hash.AppendData(image.GetSectionData(resources.RelativeVirtualAddress).GetContent(0, resources.Size).AsSpan());
        return new Guid(hash.GetHashAndReset().AsSpan(0, 16));
    }

    // Returns the rank of each literal by its token. A token is an offset, so it depends on the lengths of the paths before it.
    private static Dictionary<int, int> AppendLiterals(IncrementalHash hash, MetadataReader metadata)
    {
        Dictionary<int, int> ranks = [];
        for (UserStringHandle next = metadata.GetNextHandle(default(UserStringHandle)); !next.IsNil; next = metadata.GetNextHandle(next))
        {
            // The padding of the heap reads as empty literals.
            string text = SourceFolder.Replace(metadata.GetUserString(next), string.Empty);
            hash.AppendData(text is [] ? [] : Encoding.Unicode.GetBytes($"{ranks.Count} {text.Length} {text}"));
            ranks[MetadataTokens.GetToken(next)] = ranks.Count;
        }

        return ranks;
    }

    private static void ReplaceLiterals(Span<byte> body, Dictionary<int, int> ranks)
    {
        for (int i = 0; i + sizeof(int) < body.Length; i++)
        {
            Span<byte> token = body.Slice(i + 1, sizeof(int));
            if (body[i] == (byte)ILOpCode.Ldstr && ranks.TryGetValue(BinaryPrimitives.ReadInt32LittleEndian(token), out int rank))
            {
                BinaryPrimitives.WriteInt32LittleEndian(token, MetadataTokens.GetToken(MetadataTokens.UserStringHandle(rank)));
                i += sizeof(int);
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
