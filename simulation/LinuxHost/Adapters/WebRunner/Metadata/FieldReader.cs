using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Adds the parameters of a handler to its shape. In a form or a query, members have keys such as <c>Lines[0].Count</c>.</summary>
/// <param name="shape">Receives the inputs.</param>
/// <param name="types">Describes single values.</param>
/// <param name="readBody">Describes a body.</param>
/// <param name="membersOf">Lists the members of an object that the framework binds.</param>
internal sealed class FieldReader(
    RouteShape shape, TypeReader types, Func<Declaration, RouteInput> readBody, Func<Declaration, IEnumerable<Declaration>> membersOf)
{
    public static bool IsSimple(Declaration declared) => declared.Model is { IsComplexType: false } || TypeReader.IsSimple(declared.Type);

    /// <param name="declared">A parameter or a bound property.</param>
    /// <param name="usual">Its place unless it declares one, or the path has it.</param>
    /// <param name="hasPrefix">Whether the keys of its members begin with its name.</param>
    public void Add(Declaration declared, InputPlace usual, bool hasPrefix)
    {
        bool isInPath = shape.HasInPath(declared.Name);
        bool isObject = !IsSimple(declared) && declared.ItemType == declared.PlainType;
        InputPlace place = declared.Source ?? (isInPath && IsSimple(declared) ? InputPlace.Path : usual);
        if (declared.Type == typeof(IFormCollection))
        {
            // The lookups of the handler show its keys, once the request has a form.
            shape.Inputs.Add(new RouteInput { Name = string.Empty, Place = InputPlace.Form, Kind = InputKind.Text, IsDiscovered = true });
        }
        else if (place == InputPlace.Body)
        {
            shape.Inputs.Add(readBody(declared));
        }
        else if (place == InputPlace.Path && isObject && !isInPath)
        {
            membersOf(declared).ToList().ForEach(member => Add(member, place, hasPrefix: false));
        }
        else if (place != InputPlace.Path || isInPath)
        {
            shape.Inputs.Add(Read(declared, place, isObject && !hasPrefix && place != InputPlace.Path ? string.Empty : declared.Name));
        }
    }

    // The converters of the serializer do not apply here, so an enum has the names of its declaration.
    private static string TextOf(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        _ => $"\"{JsonEncodedText.Encode(FormattableString.Invariant($"{value}"), JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"",
    };

    private RouteInput Read(Declaration declared, InputPlace place, string key)
    {
        RouteInput input = types.Read(declared, place, TextOf);
        input.Field = key;
        input.IsOptional &= place != InputPlace.Path;
        if (!IsSimple(declared) && place != InputPlace.Path)
        {
            input.Kind = declared.ItemType == declared.PlainType ? InputKind.Object : InputKind.List;
            types.AddChildren(input, declared, () => ChildrenOf(declared, input));
        }

        bool isFlag = place == InputPlace.Query && input.Examples.Contains("true");
        bool isOfClient = place == InputPlace.Header && input.Kind is not (InputKind.Integer or InputKind.Decimal);
        input.IsUnusual |= input.IsOptional && (shape.Method is "GET" or "HEAD" || isFlag || isOfClient);
        return input;
    }

    private List<RouteInput> ChildrenOf(Declaration declared, RouteInput input)
    {
        if (input.Kind == InputKind.List)
        {
            // A list of plain values repeats its key.
            string index = IsSimple(declared.Item) ? string.Empty : "[0]";
            return [Read(declared.Item, input.Place, input.Field + (declared.IsDictionary ? $"[{TypeReader.KeyFor(declared)}]" : index))];
        }

        ILookup<bool, Declaration> isElsewhere = membersOf(declared).ToLookup(member => (member.Source ?? input.Place) != input.Place);
        foreach (Declaration member in isElsewhere[true].Where(_ => declared.Parents is []))
        {
            Add(member, input.Place, hasPrefix: true);
        }

        return [.. isElsewhere[false].Select(member => Read(member, input.Place, $"{input.Field}.{member.Name}".TrimStart('.')))];
    }
}
