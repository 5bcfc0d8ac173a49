using System.Reflection;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

/// <summary>Stands in for an interface that sends mail, and passes on its texts, which may have a confirmation code.</summary>
#pragma warning disable CA1852 // DispatchProxy derives a class from it.
internal partial class MailSenderProxy : DispatchProxy
#pragma warning restore CA1852
{
    private ApplicationSetup _setup = null!;

    [GeneratedRegex(@"^I\w*(Email|Mail|Sms|Smtp)(Sender|SenderService|Service|Services|Client|Provider|er)(`1)?$")]
    private static partial Regex Sender();

    /// <summary>An interface whose methods return data does more than sending.</summary>
    public static bool Replaces(Type type) => type is { IsInterface: true, ContainsGenericParameters: false } && Sender().IsMatch(type.Name)
        && type.GetInterfaces().Append(type).SelectMany(static one => one.GetMethods())
            .All(static method => method.ReturnType == typeof(void) || method.ReturnType.IsInstanceOfType(SuccessOf(method)));

    public static object For(Type type, ApplicationSetup setup)
    {
        var proxy = (MailSenderProxy)Create(type, typeof(MailSenderProxy));
        proxy._setup = setup;
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        _setup.Replaced($"mail ({targetMethod!.DeclaringType!.Name.Split('`')[0]})");
        foreach ((ParameterInfo parameter, object? argument) in targetMethod.GetParameters().Zip(args!))
        {
            if (argument is string or Guid or int)
            {
                _setup.Mailed(parameter.Name!, $"{argument}");
                continue;
            }

            // Reading the fields of a message runs no code of the application.
            foreach (FieldInfo member in argument?.GetType().GetFields(BindingFlags.Instance | BindingFlags.NonPublic) ?? [])
            {
                if (member.GetValue(argument) is string text)
                {
                    _setup.Mailed(member.Name.TrimStart('<').Split('>')[0], text);
                }
            }
        }

        return SuccessOf(targetMethod);
    }

    private static object SuccessOf(MethodInfo method) =>
        method.ReturnType == typeof(bool) ? true : method.ReturnType == typeof(ValueTask) ? default(ValueTask) : Task.FromResult(true);
}
