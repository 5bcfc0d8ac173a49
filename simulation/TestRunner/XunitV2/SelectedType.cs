using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

/// <summary>A test class with only some methods or, if its method is selected late, with all and a <see cref="LateOrder"/>.</summary>
internal sealed class SelectedType(IReflectionTypeInfo inner, HashSet<string> methods, Func<string>? selectMethod) : IReflectionTypeInfo
{
    public Func<string>? SelectMethod => selectMethod;

    public Type Type => inner.Type;

    public IAssemblyInfo Assembly => inner.Assembly;

    public ITypeInfo BaseType => inner.BaseType;

    public IEnumerable<ITypeInfo> Interfaces => inner.Interfaces;

    public bool IsAbstract => inner.IsAbstract;

    public bool IsGenericParameter => inner.IsGenericParameter;

    public bool IsGenericType => inner.IsGenericType;

    public bool IsSealed => inner.IsSealed;

    public bool IsValueType => inner.IsValueType;

    public string Name => inner.Name;

    public IEnumerable<IAttributeInfo> GetCustomAttributes(string assemblyQualifiedAttributeTypeName) =>
        selectMethod is not null && LateOrder.AttributeFor(assemblyQualifiedAttributeTypeName) is { } orderer ? [orderer]
            : inner.GetCustomAttributes(assemblyQualifiedAttributeTypeName);

    public IEnumerable<ITypeInfo> GetGenericArguments() => inner.GetGenericArguments();

    public IMethodInfo GetMethod(string methodName, bool includePrivateMethod) => inner.GetMethod(methodName, includePrivateMethod);

    public IEnumerable<IMethodInfo> GetMethods(bool includePrivateMethods) =>
        inner.GetMethods(includePrivateMethods).Where(method => selectMethod is not null || methods.Contains(method.Name));

    public override string? ToString() => inner.ToString();
}
