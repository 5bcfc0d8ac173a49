using System.Reflection;
using System.Text.Json;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Describes a JSON body as the application's serializer reads it.</summary>
internal sealed class BodyReader(IJsonContracts json, TypeReader types)
{
    public static bool IsPatch(Type type) => type.GetInterface("IJsonPatchDocument") is not null;

    public RouteInput Read(Declaration declared)
    {
        try
        {
            return IsPatch(declared.Type) ? ReadPatch(declared) : ReadValue(declared);
        }
        catch (Exception exception) when (exception is InvalidOperationException or NotSupportedException or ArgumentException
            or JsonException or TargetInvocationException)
        {
            // The application may read it with a formatter of its own, which supports more types.
            return new RouteInput { Name = declared.Name, Member = declared.Member, IsOptional = declared.IsOptional };
        }
    }

    private RouteInput ReadPatch(Declaration declared)
    {
        // The handler receives operations, and no object with these members.
        Type target = declared.Type.GenericTypeArguments.FirstOrDefault(typeof(object));
        RouteInput patch = ReadValue(new Declaration(declared.Name, target, []));
        patch.Kind = InputKind.Patch;
        patch.Children.RemoveAll(static member => member.Name.Equals("id", StringComparison.OrdinalIgnoreCase));
        patch.IsTruncated = patch.Children is [];
        return patch;
    }

    private RouteInput ReadValue(Declaration declared)
    {
        RouteInput input = types.Read(declared, InputPlace.Body, json.Serialize);
        input.Kind = input.Kind == InputKind.Unknown ? json.KindOf(declared.PlainType) : input.Kind;
        if (input.IsContainer)
        {
            types.AddChildren(input, declared, () => ChildrenOf(declared, input.Kind));
        }

        return input;
    }

    private IEnumerable<RouteInput> ChildrenOf(Declaration declared, InputKind kind)
    {
        if (kind == InputKind.List)
        {
            return [Read(declared.Item)];
        }

        if (declared.IsDictionary)
        {
            RouteInput entry = Read(declared.Item);
            entry.Field = TypeReader.KeyFor(declared);
            return [entry];
        }

        var subtypes = json.SubtypesOf(declared.PlainType).ToList();
        if (subtypes is [])
        {
            return MembersOf(declared.PlainType, subtype: null);
        }

        List<string> names = subtypes.ConvertAll(one => json.Serialize(one.Value));
        var discriminator = new RouteInput { Name = subtypes[0].Discriminator, Kind = InputKind.Choice, Examples = names };
        return subtypes.SelectMany((one, index) => MembersOf(one.Type, names[index])).Prepend(discriminator);

        List<RouteInput> MembersOf(Type type, string? subtype)
        {
            List<RouteInput> members = [.. json.MembersOf(type).Select(member => Read(member.Inside(declared)))];
            members.ForEach(member => member.Subtype = subtype);
            return members;
        }
    }
}
