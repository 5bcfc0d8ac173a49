using System.Globalization;
using Mono.Cecil;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Driver.Regressions;

/// <summary>Writes the attributes and parameters of a compiled test as C# that needs no <c>using</c>.</summary>
/// <param name="innerNames">See <see cref="CompiledTests.InnerNames"/>.</param>
/// <param name="secrets">The values that are masked in arguments.</param>
internal sealed class CSharpText(HashSet<string> innerNames, SecretValues secrets)
{
    private const string Keywords = "abstract as base bool break byte case catch char checked class const continue decimal default "
        + "delegate do double else enum event explicit extern false finally fixed float for foreach goto if implicit in int interface "
        + "internal is lock long namespace new null object operator out override params private protected public readonly ref return "
        + "sbyte sealed short sizeof stackalloc static string struct switch this throw true try typeof uint ulong unchecked unsafe "
        + "ushort using virtual void volatile while";

    // The new test has another name, returns nothing, and takes longer.
    private static readonly string[] OmittedProperties = ["DisplayName", "TestName", "ExpectedResult", "Timeout"];

    public static string Identifier(string name) => Keywords.Split(' ').Contains(name) ? $"@{name}" : name;

    /// <summary>Returns the literal of a text that is no secret, even if it looks like one, as <c>/reset/{token:guid}</c> does.</summary>
    public static string NameLiteral(string text) => Literal(text, escapesPunctuation: SafeText.Of(text) != text);

    /// <summary>Leaves out the attributes that the compiler adds.</summary>
    public static IEnumerable<CustomAttribute> WrittenAttributesOf(ICustomAttributeProvider member) =>
        member.CustomAttributes.Where(static one => one.AttributeType.Namespace.Split('.')[0] != "System");

    public string Qualify(string name) => innerNames.Contains(name.Split('.')[0]) ? $"global::{name}" : name;

    /// <summary>A space follows each attribute.</summary>
    public string AttributesOf(MethodDefinition method) =>
        AttributesOf(method, position => position < method.Parameters.Count && IsSecret(method.Parameters[position]));

    public string ParametersOf(MethodDefinition method) => string.Join(", ", method.Parameters.Select(one => Declare(one, method)));

    private static bool IsSecret(ParameterDefinition parameter) => Secrets.IsNameOfSecret(parameter.Name);

    private static string Literal(string text, bool escapesPunctuation) => '"' + string.Concat(text.Select(letter => letter switch
    {
        '"' or '\\' => $"\\{letter}",
        ':' or '=' or '#' when escapesPunctuation => Escape(letter),
        _ => letter is >= ' ' and <= '~' || char.IsLetter(letter) ? $"{letter}" : Escape(letter),
    })) + '"';

    private static string Escape(char letter) => $"\\u{(int)letter:X4}";

    private static CustomAttribute? Find(ICustomAttributeProvider member, string prefix) =>
        member.CustomAttributes.FirstOrDefault(one => one.AttributeType.Name.StartsWith(prefix, StringComparison.Ordinal));

    // The compiler stores the most frequent annotation once, on the method or on a type around it.
    private static bool IsNullable(ParameterDefinition parameter, MethodDefinition method)
    {
        const byte Annotated = 2;
        CustomAttribute? nearest = Find(parameter, "NullableAttribute");
        for (IMemberDefinition? scope = method; scope is not null; scope = scope.DeclaringType)
        {
            nearest ??= Find(scope, "NullableContextAttribute");
        }

        return !parameter.ParameterType.IsValueType
            && nearest?.ConstructorArguments[0].Value is Annotated or CustomAttributeArgument[] and [{ Value: Annotated }, ..];
    }

    // [CallerFilePath] and [CallerLineNumber] are filled in again.
    private static IEnumerable<CustomAttributeArgument> ArgumentsOf(CustomAttribute attribute) =>
        from pair in attribute.Constructor.Resolve().Parameters.Zip(attribute.ConstructorArguments)
        where Find(pair.First, "Caller") is null
        let items = Find(pair.First, "ParamArray") is null ? null : pair.Second.Value as CustomAttributeArgument[]
        from argument in items ?? [pair.Second]
        select argument;

    private string Declare(ParameterDefinition parameter, MethodDefinition method)
    {
        string? modifier = Find(parameter, "ParamArray") is null ? null : "params ";
        string type = NameOf(parameter.ParameterType) + (IsNullable(parameter, method) ? "?" : null);
        string declaration = $"{AttributesOf(parameter, _ => IsSecret(parameter))}{modifier}{type} {Identifier(parameter.Name)}";

        // Reports would take `token = default` for a secret, and mask it.
        string sign = Secrets.AreMentionedIn(parameter.Name) ? "/* optional */ =" : "=";
        return parameter.IsOptional ? $"{declaration} {sign} {DefaultOf(parameter)}" : declaration;
    }

    private string DefaultOf(ParameterDefinition parameter)
    {
        object[]? parts = Find(parameter, "DecimalConstant")?.ConstructorArguments.Select(static part => part.Value).ToArray();
        if (parts is [byte scale, byte sign, uint high, uint middle, uint low])
        {
            return FormattableString.Invariant($"{new decimal((int)low, (int)middle, (int)high, sign != 0, scale)}m");
        }

        return parameter.Constant is { } value ? ValueOf(new(parameter.ParameterType, value), IsSecret(parameter)) : "default";
    }

    private string AttributesOf(ICustomAttributeProvider member, Predicate<int> isSecret) =>
        string.Concat(WrittenAttributesOf(member).Select(attribute => $"[{TextOf(attribute, isSecret)}] "));

    private string TextOf(CustomAttribute attribute, Predicate<int> isSecret)
    {
        // The data of a test is passed as objects. A parameter of type string has a name, such as that of a member.
        IEnumerable<string> positional = ArgumentsOf(attribute)
            .Select((argument, position) => ValueOf(argument, argument.Value is not string && isSecret(position)));
        IEnumerable<string> named = attribute.Properties.Concat(attribute.Fields)
            .Where(static one => !OmittedProperties.Contains(one.Name))
            .Select(one => $"{one.Name} = {ValueOf(one.Argument, isSecret: false)}");
        string name = NameOf(attribute.AttributeType), arguments = string.Join(", ", positional.Concat(named));
        name = name.EndsWith(nameof(Attribute), StringComparison.Ordinal) ? name[..^nameof(Attribute).Length] : name;
        return arguments is [] ? name : $"{name}({arguments})";
    }

    private string ValueOf(CustomAttributeArgument argument, bool isSecret) => argument.Value switch
    {
        null => "null",
        CustomAttributeArgument boxed => ValueOf(boxed, isSecret),
        CustomAttributeArgument[] items =>
            $"new {NameOf(argument.Type)} {{ {string.Join(", ", items.Select(item => ValueOf(item, isSecret)))} }}",
        string text => Literal(isSecret ? Secrets.Mask : Secrets.Hide(secrets.Hide(text)), escapesPunctuation: false),
        TypeReference type => $"typeof({NameOf(type)})",
        bool flag => flag ? "true" : "false",
        char letter => $"'{Escape(letter)}'",
        double number => RealOf(number, "double"),
        float number => RealOf(number, "float"),
        int number when argument.Type.FullName == "System.Int32" => number.ToString(CultureInfo.InvariantCulture),
        _ when EnumMemberOf(argument) is { } member => $"{NameOf(argument.Type)}.{Identifier(member.Name)}",
        var number => FormattableString.Invariant($"({NameOf(argument.Type)})({number})"),
    };

    private static FieldDefinition? EnumMemberOf(CustomAttributeArgument argument) =>
        argument.Type.Resolve()?.Fields.FirstOrDefault(member => argument.Value.Equals(member.Constant));

    private static string RealOf(double number, string type) => number switch
    {
        double.NaN => $"{type}.NaN",
        double.PositiveInfinity => $"{type}.PositiveInfinity",
        double.NegativeInfinity => $"{type}.NegativeInfinity",
        _ => FormattableString.Invariant($"{number}{type[0]}"),
    };

    private string NameOf(TypeReference type) => type switch
    {
        ArrayType array => $"{NameOf(array.ElementType)}[{new string(',', array.Rank - 1)}]",
        GenericInstanceType generic => $"{NameOf(generic.ElementType)}<{string.Join(", ", generic.GenericArguments.Select(NameOf))}>",
        { FullName: "System.String" } => "string",
        { FullName: "System.Int32" } => "int",
        _ => Qualify(type.FullName.Split('`')[0].Replace('/', '.')),
    };
}
