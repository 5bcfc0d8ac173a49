using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http;
using SimGraph.Hosting.Requests.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Describes an input by its type and its validation attributes, as the application's serializer sees them.</summary>
internal sealed class TypeReader(JsonSerializerOptions options, NamedConstants constants, IServiceProvider services)
{
    private const int DepthMax = 4, ChoicesMax = 8;

    // The application's own resolver may know only some types.
    private readonly JsonSerializerOptions _json = new(options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    public static bool IsSimple(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return KindOf(type) != InputKind.Unknown || type.GetMethods().Any(static method => method is { IsStatic: true, Name: "TryParse" });
    }

    public RouteInput Read(Declaration declared, InputPlace place, Type[] parents)
    {
        Type type = Nullable.GetUnderlyingType(declared.Type) ?? declared.Type;
        var input = new RouteInput { Name = declared.Name, Place = place, Kind = KindOf(type), IsOptional = declared.IsOptional };
        Array.ForEach(declared.Attributes, attribute => Apply(attribute, input));
        try
        {
            input.Examples.AddRange(ExamplesOf(type, declared.Name, parents).Take(ChoicesMax)
                .Select(value => JsonSerializer.Serialize(value, _json)));
            if (input.Kind == InputKind.Unknown && place == InputPlace.Body)
            {
                ReadChildren(input, _json.GetTypeInfo(type), (declared with { Type = type }).ItemType, parents);
            }
        }
        catch (Exception exception) when (exception is InvalidOperationException or NotSupportedException or ArgumentException
            or JsonException)
        {
            // The application may use another serializer, which supports more types.
            input.Kind = InputKind.Unknown;
        }

        return input;
    }

    private static InputKind KindOf(Type type) => Type.GetTypeCode(type) switch
    {
        _ when type.IsEnum => Enum.GetNames(type) is [] ? InputKind.Integer : InputKind.Choice,
        TypeCode.Boolean => InputKind.Choice,
        TypeCode.String or TypeCode.Char => InputKind.Text,
        >= TypeCode.SByte and <= TypeCode.UInt64 => InputKind.Integer,
        >= TypeCode.Single and <= TypeCode.Decimal => InputKind.Decimal,
        _ => type.Name switch
        {
            nameof(Guid) => InputKind.Guid,
            nameof(DateTime) or nameof(DateTimeOffset) => InputKind.DateTime,
            nameof(DateOnly) => InputKind.Date,
            nameof(TimeOnly) or nameof(TimeSpan) => InputKind.Time,
            nameof(Uri) or "Byte[]" => InputKind.Text,
            nameof(IFormFile) => InputKind.File,
            _ => InputKind.Unknown,
        },
    };

    private static double? NumberOf(object bound) =>
        double.TryParse(Convert.ToString(bound, CultureInfo.InvariantCulture), CultureInfo.InvariantCulture, out double number)
            && double.IsFinite(number) ? number : null;

    private static bool IsEntity(Type type) => type.GetProperties().Any(member => member.Name == "Id" || member.Name == $"{type.Name}Id");

    private void Apply(object attribute, RouteInput input)
    {
        (input.Min, input.Max) = attribute switch
        {
            RangeAttribute range => (NumberOf(range.Minimum), NumberOf(range.Maximum)),
            StringLengthAttribute length => (length.MinimumLength, length.MaximumLength),
            LengthAttribute length => (length.MinimumLength, length.MaximumLength),
            MinLengthAttribute length => (length.Length, input.Max),
            MaxLengthAttribute { Length: > 0 } length => (input.Min, length.Length),
            _ => (input.Min, input.Max),
        };
        input.Pattern ??= attribute switch
        {
            RegularExpressionAttribute expression => $"^(?:{expression.Pattern})$",
            EmailAddressAttribute => ".@.",
            UrlAttribute => "^https://.",
            _ => null,
        };
        input.IsOptional &= attribute is not RequiredAttribute;
        input.Examples.AddRange(
            (attribute as AllowedValuesAttribute)?.Values.OfType<object>().Select(value => JsonSerializer.Serialize(value, _json)) ?? []);
    }

    private object[] ExamplesOf(Type type, string name, Type[] parents)
    {
        if (type.IsEnum)
        {
            // A converter on the property may accept only names.
            string[] names = NamedConstants.Ordered(Enum.GetNames(type));
            return [.. names.Take(ChoicesMax - 1).Select(member => Enum.Parse(type, member)), .. names.Take(1)];
        }

        if (type == typeof(bool))
        {
            return name.Contains("deleted", StringComparison.OrdinalIgnoreCase) ? [false, true] : [true, false];
        }

        return type == typeof(string) ? [.. constants.For(name, parents.LastOrDefault())] : [];
    }

    private void ReadChildren(RouteInput input, JsonTypeInfo type, Type item, Type[] parents)
    {
        input.Kind = type.Kind switch { JsonTypeInfoKind.Enumerable => InputKind.List, JsonTypeInfoKind.Object => InputKind.Object, _ =>
            InputKind.Unknown };

        // An entity that serves as a request has properties for its related entities, and those for theirs.
        input.IsUnusual = parents is [.., var parent] && IsEntity(parent) && IsEntity(item);
        bool isRecursive = parents.Contains(type.Type) || (input.Kind == InputKind.List && item == type.Type);
        if (parents.Length == DepthMax || isRecursive || parents.Count(IsEntity) > 1)
        {
            return;
        }

        if (input.Kind == InputKind.List)
        {
            input.Children.Add(Read(new Declaration(input.Name, item, []), input.Place, parents));
            input.Children[0].IsUnusual = false;
        }

        input.Children.AddRange(
            from member in type.Properties
            let declared =
                member is { Get: not null, AttributeProvider: PropertyInfo property } ? Declaration.Of(property, member.Name) : null
            where declared is not null
            select Read(declared, input.Place, [.. parents, type.Type]));
        FluentPatterns.AddTo(input, type.Type, services);
    }
}
