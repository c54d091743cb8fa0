namespace NetworkBackend.Api.Http.Paging;

internal enum BooleanParameter
{
    False,
    True,
}
