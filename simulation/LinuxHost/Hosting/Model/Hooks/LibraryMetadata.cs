using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>Looks for hooked members in the metadata of an assembly. Reflection would load the assemblies that their types use.</summary>
internal sealed class LibraryMetadata(MetadataReader metadata)
{
    public bool Has(LibraryHook hook)
    {
        if (hook.Kind == HookKind.Text)
        {
            return HasText(hook);
        }

        foreach (string name in hook.Types)
        {
            if (FindType(name) is { } type && (hook.BaseType is null || hook.BaseType == NameOf(type.BaseType)) && Has(type, hook))
            {
                return true;
            }
        }

        return false;
    }

    private bool Has(TypeDefinition type, LibraryHook hook) => hook.Kind switch
    {
        HookKind.Type => true,
        HookKind.Rewritten or HookKind.Frame => HasMethod(type, hook),
        HookKind.Called => HasMethod(type, hook) || Inherits(type, hook),
        _ => HasValue(type, hook) || Inherits(type, hook),
    };

    private bool Inherits(TypeDefinition type, LibraryHook hook)
    {
        List<EntityHandle> parents = [type.BaseType];
        foreach (InterfaceImplementationHandle implemented in type.GetInterfaceImplementations())
        {
            parents.Add(metadata.GetInterfaceImplementation(implemented).Interface);
        }

        foreach (EntityHandle parent in parents)
        {
            if (DefinitionOf(parent) is { Kind: HandleKind.TypeDefinition, IsNil: false } local
                && Has(metadata.GetTypeDefinition((TypeDefinitionHandle)local), hook))
            {
                return true;
            }
        }

        return false;
    }

    private bool HasMethod(TypeDefinition type, LibraryHook hook)
    {
        foreach (MethodDefinitionHandle handle in type.GetMethods())
        {
            MethodDefinition method = metadata.GetMethodDefinition(handle);
            string name = metadata.GetString(method.Name);
            bool isLocalFunction = hook.Kind == HookKind.Frame && name.Contains($">g__{hook.Name}|", StringComparison.Ordinal);
            if (!isLocalFunction && !hook.IsNameOf(name))
            {
                continue;
            }

            int parameters = CountParameters(method);
            bool canBeRewritten = method.RelativeVirtualAddress != 0
                && method.Attributes.HasFlag(MethodAttributes.Static) == hook.IsStatic;
            if (parameters >= hook.Parameters.Min && parameters <= hook.Parameters.Max
                && (canBeRewritten || hook.Kind != HookKind.Rewritten))
            {
                return true;
            }
        }

        return false;
    }

    private int CountParameters(MethodDefinition method)
    {
        BlobReader signature = metadata.GetBlobReader(method.Signature);
        if (signature.ReadSignatureHeader().IsGeneric)
        {
            signature.ReadCompressedInteger();
        }

        return signature.ReadCompressedInteger();
    }

    private bool HasValue(TypeDefinition type, LibraryHook hook)
    {
        foreach (FieldDefinitionHandle handle in type.GetFields())
        {
            FieldDefinition field = metadata.GetFieldDefinition(handle);
            if ((hook.Names is [] || hook.Names.Contains(metadata.GetString(field.Name)))
                && (hook.FieldType is null || hook.FieldType == TypeOf(field)))
            {
                return true;
            }
        }

        foreach (PropertyDefinitionHandle handle in type.GetProperties())
        {
            if (hook.FieldType is null && hook.Names.Contains(metadata.GetString(metadata.GetPropertyDefinition(handle).Name)))
            {
                return true;
            }
        }

        return false;
    }

    private bool HasText(LibraryHook hook)
    {
        if (metadata.GetHeapSize(HeapIndex.UserString) == 0)
        {
            return false;
        }

        for (UserStringHandle text = metadata.GetNextHandle(default(UserStringHandle)); !text.IsNil; text = metadata.GetNextHandle(text))
        {
            string value = metadata.GetUserString(text);
            foreach (string name in hook.Names)
            {
                // A longer word is another name, but a sentence may continue.
                if (value == name || (!char.IsLetterOrDigit(name[^1]) && value.StartsWith(name, StringComparison.Ordinal)))
                {
                    return true;
                }
            }
        }

        return false;
    }

    private TypeDefinition? FindType(string fullName)
    {
        if (fullName.LastIndexOf('/') is >= 0 and int slash)
        {
            return FindType(fullName[..slash]) is { } outer ? FindNested(outer, fullName[(slash + 1)..]) : null;
        }

        int dot = fullName.LastIndexOf('.');
        (string space, string name) = (fullName[..dot], fullName[(dot + 1)..]);
        foreach (TypeDefinitionHandle handle in metadata.TypeDefinitions)
        {
            TypeDefinition type = metadata.GetTypeDefinition(handle);
            if (metadata.StringComparer.Equals(type.Name, name) && metadata.StringComparer.Equals(type.Namespace, space))
            {
                return type;
            }
        }

        return null;
    }

    private TypeDefinition? FindNested(TypeDefinition outer, string name)
    {
        foreach (TypeDefinitionHandle handle in outer.GetNestedTypes())
        {
            if (NameOf(handle) == name)
            {
                return metadata.GetTypeDefinition(handle);
            }
        }

        return null;
    }

    /// <summary>Removes the arguments of a generic type.</summary>
    private EntityHandle DefinitionOf(EntityHandle type)
    {
        if (type.Kind != HandleKind.TypeSpecification)
        {
            return type;
        }

        BlobReader signature = metadata.GetBlobReader(metadata.GetTypeSpecification((TypeSpecificationHandle)type).Signature);
        bool isGeneric = signature.ReadSignatureTypeCode() == SignatureTypeCode.GenericTypeInstance
            && signature.ReadSignatureTypeCode() == SignatureTypeCode.TypeHandle;
        return isGeneric ? signature.ReadTypeHandle() : default;
    }

    private string? NameOf(EntityHandle type) => type switch
    {
        { IsNil: true } => null,
        { Kind: HandleKind.TypeDefinition } => metadata.GetString(metadata.GetTypeDefinition((TypeDefinitionHandle)type).Name),
        { Kind: HandleKind.TypeReference } => metadata.GetString(metadata.GetTypeReference((TypeReferenceHandle)type).Name),
        _ => null,
    };

    private string? TypeOf(FieldDefinition field)
    {
        BlobReader signature = metadata.GetBlobReader(field.Signature);
        signature.ReadSignatureHeader();
        return ReadType(ref signature);
    }

    // Of a generic type, only the first argument is named.
    private string? ReadType(ref BlobReader signature)
    {
        switch (signature.ReadSignatureTypeCode())
        {
            case SignatureTypeCode.TypeHandle:
                return NameOf(signature.ReadTypeHandle());
            case SignatureTypeCode.RequiredModifier or SignatureTypeCode.OptionalModifier:
                signature.ReadTypeHandle();
                return ReadType(ref signature);
            case SignatureTypeCode.GenericTypeInstance:
                string? definition = ReadType(ref signature);
                signature.ReadCompressedInteger();
                return $"{definition}<{ReadType(ref signature)}>";
            case var primitive:
                return primitive.ToString();
        }
    }
}
