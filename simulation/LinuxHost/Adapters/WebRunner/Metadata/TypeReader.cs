using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Describes an input by its type and its validation attributes, in whichever part of a request it is.</summary>
internal sealed class TypeReader(NamedConstants constants, IServiceProvider services)
{
    private const int DepthMax = 4, ChoicesMax = 8;

    /// <summary>Invents a key for a dictionary.</summary>
    public static string KeyFor(Declaration dictionary) => KindOf(dictionary.ItemType.GenericTypeArguments[0]) switch
    {
        InputKind.Guid => "00000000-0000-4000-8000-000000000001",
        _ => "1",
    };

    public static bool IsSimple(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return KindOf(type) != InputKind.Unknown || type.GetMethods().Any(static method => method is { IsStatic: true, Name: "TryParse" });
    }

    /// <summary>Describes it without its children.</summary>
    public RouteInput Read(Declaration declared, InputPlace place, Func<object, string> toJson)
    {
        var input = new RouteInput
        {
            Name = declared.Name,
            Member = declared.Member,
            Place = place,
            Kind = KindOf(declared.PlainType),
            IsOptional = declared.IsOptional,
            IsKeyOfParent =
                declared.Parents is [var parent] && declared.Name.Equals($"{parent.Name}Id", StringComparison.OrdinalIgnoreCase),
        };
        Array.ForEach(declared.Attributes, attribute => Apply(attribute, input));
        IEnumerable<object> allowed =
            declared.Attributes.OfType<AllowedValuesAttribute>().SelectMany(static one => one.Values).OfType<object>();
        IEnumerable<object> suggested = ExamplesOf(declared.PlainType, declared.Name, declared.Parents).Take(ChoicesMax);
        input.Examples.AddRange(allowed.Concat(suggested).Select(toJson).Distinct());
        return input;
    }

    /// <summary>Gives an object or a list its children, unless it is nested too deeply.</summary>
    public void AddChildren(RouteInput input, Declaration declared, Func<IEnumerable<RouteInput>> read)
    {
        // An entity that serves as a request has properties for its related entities, and those for theirs.
        (Type[] parents, Type item) = (declared.Parents, declared.Item.Type);
        bool isCollection = input.Kind == InputKind.List || declared.IsDictionary;
        bool isRecursive = Array.IndexOf(parents, item) >= 0 || (isCollection && item == declared.PlainType);
        input.IsUnusual |= parents is [.., var parent] && (isRecursive || (IsEntity(parent) && IsEntity(item)));
        if (parents.Length == DepthMax || isRecursive || parents.Count(IsEntity) > 1)
        {
            input.IsTruncated = true;
            return;
        }

        input.Children.AddRange(read());
        input.Children.ForEach(child => child.IsUnusual &= !isCollection);
        FluentPatterns.AddTo(input, declared.PlainType, services);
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

    private static bool IsEntity(Type type) => type.GetProperties().Any(member => member.IsDefined(typeof(KeyAttribute), inherit: true)
        || member.Name.Equals("Id", StringComparison.OrdinalIgnoreCase)
        || member.Name.Equals($"{type.Name}Id", StringComparison.OrdinalIgnoreCase));

    private static void Apply(object attribute, RouteInput input)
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
            PhoneAttribute => @"^\+?\d{9,11}$",
            UrlAttribute => "^https://.",
            _ => null,
        };
        input.IsOptional &= attribute is not RequiredAttribute;
        input.IsUnusual |= attribute is TimestampAttribute;
        input.Confirms ??= (attribute as CompareAttribute)?.OtherProperty;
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

        if (type == typeof(byte[]))
        {
            return [Convert.ToBase64String("sample"u8)];
        }

        return type == typeof(string) ? [.. constants.For(name, parents.LastOrDefault())] : [];
    }
}
